<script setup lang="ts">
import { computed, useTemplateRef } from 'vue'
import type { RareActions } from './rareActions'
import SecondaryButton from './SecondaryButton.vue'

/** The menu "More actions". Renders nothing without an action. On a phone, its button is only an icon. */
const props = defineProps<{ actions: RareActions; size?: 'sm' }>()
const root = useTemplateRef('root')

const items = computed(() =>
  props.actions
    .filter((action) => !!action)
    .map((action) => ({
      ...action,
      onSelect() {
        // A dialog returns the focus to where it was, and the menu's item is gone by then.
        root.value?.querySelector('button')?.focus()
        action.onSelect?.()
      },
    })),
)
</script>

<template>
  <div v-if="items.length > 0" ref="root" class="flex">
    <UDropdownMenu :items="items" :content="{ align: 'end' }" :modal="false">
      <SecondaryButton icon="i-lucide-ellipsis" :size="size" class="max-sm:px-2">
        <span class="max-sm:sr-only">{{ $t('console.moreActions') }}</span>
      </SecondaryButton>
    </UDropdownMenu>
  </div>
</template>
