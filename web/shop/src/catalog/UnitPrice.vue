<script setup lang="ts">
import { useFormat } from '@/ui/useFormat'
import type { ProductSummary } from './useCatalog'

defineProps<{ value: NonNullable<ProductSummary['unitPrice']> }>()
const { money } = useFormat()
</script>

<template>
  <span class="text-sm whitespace-nowrap text-muted">
    {{ money(value.price) }}/{{ $t(`catalog.price.units.${value.unit}`) }}
  </span>
</template>
