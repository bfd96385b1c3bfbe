<script setup lang="ts">
import { computed } from 'vue'
import { useShop } from '@/shop/useShop'
import { isZero } from '@/ui/money'
import OutcomeTag from '../parts/values/OutcomeTag.vue'

const props = defineProps<{ card: { disabled: boolean; test: boolean; balance: { amount: string } } }>()
const { shop } = useShop()

const LOOKS = {
  active: { icon: 'i-lucide-circle-check', tone: 'good' },
  empty: { icon: 'i-lucide-minus', tone: 'quiet' },
  disabled: { icon: 'i-lucide-ban', tone: 'quiet' },
} as const

const status = computed(() => {
  if (props.card.disabled || (props.card.test && shop.value.live)) return 'disabled'
  return isZero(props.card.balance.amount) ? 'empty' : 'active'
})
</script>

<template>
  <OutcomeTag
    :text="$t(`consoleGiftCards.status.${status}`) + (card.test ? ` (${$t('consoleOrders.test.name')})` : '')"
    v-bind="LOOKS[status]"
  />
</template>
