<script setup lang="ts">
import { useFormat } from '@/ui/useFormat'
import { useNetPrice } from './useNetPrice'

const props = defineProps<{ id: string; quantity: number }>()
const { money } = useFormat()
const price = useNetPrice(props)
</script>

<template>
  <span v-if="price">{{ $t('catalog.price.net', { price: money(price) }) }}</span>
</template>
