<script setup lang="ts">
import { computed, ref, useTemplateRef } from 'vue'
import type { RareActions } from './rareActions'
import SecondaryButton from './SecondaryButton.vue'

/** The menu "More actions". Renders nothing without an action. On a phone, its button is only an icon. */
const props = defineProps<{ actions: RareActions; size?: 'sm' }>()
const root = useTemplateRef('root')
const running = ref(0)

const items = computed(() =>
  props.actions
    .filter((action) => !!action)
    .map((action) => ({
      ...action,
      async onSelect() {
        // A dialog returns the focus to where it was, and the menu's item is gone by then.
        root.value?.querySelector('button')?.focus()
        running.value += 1
        await Promise.resolve(action.onSelect?.()).finally(() => (running.value -= 1))
      },
    })),
)
</script>

<template>
  <div v-if="items.length > 0" ref="root" class="flex">
    <UDropdownMenu :items="items" :content="{ align: 'end' }" :modal="false">
      <SecondaryButton
        :icon="running > 0 ? 'i-lucide-loader-circle' : 'i-lucide-ellipsis'"
        :ui="{ leadingIcon: running > 0 ? 'animate-spin' : '' }"
        :size="size"
        class="max-sm:px-2"
      >
        <span class="max-sm:sr-only">{{ $t('console.moreActions') }}</span>
      </SecondaryButton>
    </UDropdownMenu>
  </div>
</template>
