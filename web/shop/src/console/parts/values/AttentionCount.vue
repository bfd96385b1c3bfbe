<script setup lang="ts">
import { computed } from 'vue'

/** A count of items that need attention, with a label for screen readers. */
const props = defineProps<{ count: number | string }>()

/** Large counts are shown as "100+". */
const many = computed(() => parseInt(String(props.count), 10))
</script>

<template>
  <span class="figures relative rounded bg-error/10 px-1.5 text-xs leading-5 font-semibold text-error">
    <span aria-hidden="true">{{ count }}</span>
    <span class="sr-only">{{ $t('console.needAttention', { n: count }, many) }}</span>
  </span>
</template>
