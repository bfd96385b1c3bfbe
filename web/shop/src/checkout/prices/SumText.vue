<script setup lang="ts">
import MoneyText from '@/ui/MoneyText.vue'
import type { Money } from '@/ui/useFormat'

/** An amount. Undefined shows a placeholder while it loads, and null means none. */
defineProps<{ value: Money | null | undefined }>()
</script>

<template>
  <MoneyText v-if="value" :value="value" />
  <USkeleton v-else-if="value === undefined" class="inline-block h-[0.8em] w-[4em]" />
  <template v-else>–</template>
</template>
