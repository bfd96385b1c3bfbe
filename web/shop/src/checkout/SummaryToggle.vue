<script setup lang="ts">
import { ref } from 'vue'
import type { Money } from '@/ui/useFormat'
import SumText from './prices/SumText.vue'

/** The total above the form on a narrow screen. It opens to show the slot. */
defineProps<{ total: Money | null | undefined }>()
const isOpen = ref(false)
</script>

<template>
  <div class="border-y border-default">
    <button
      type="button"
      :aria-expanded="isOpen"
      class="flex w-full items-center gap-1.5 py-4"
      @click="isOpen = !isOpen"
    >
      <span class="font-medium text-primary">{{ $t('checkout.summary') }}</span>
      <UIcon name="i-lucide-chevron-down" class="size-4 text-primary" :class="{ 'rotate-180': isOpen }" />
      <span class="ml-auto font-semibold text-highlighted"><SumText :value="total" /></span>
    </button>
    <slot v-if="isOpen" />
  </div>
</template>
