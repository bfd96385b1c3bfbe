<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import SelectField from '@/ui/SelectField.vue'
import type { ConsoleOrder } from '../orders/useOrders'
import { refundablePayments } from './payout'
import type { Destination } from './payout'

/** Chooses where a refund goes. Renders nothing for an order that has no money to pay out. */
const props = defineProps<{ order: ConsoleOrder }>()
const destination = defineModel<Destination>({ required: true })

const { t } = useI18n()
const payments = refundablePayments(props.order)
const isMixed = new Set(payments.map(({ method }) => method === 'gift_card')).size > 1
const options = computed(() =>
  ['', ...(isMixed ? ['GIFT_CARDS_FIRST'] : []), 'STORE_CREDIT'].map((value) => ({
    value,
    text: t(`consoleAfterSale.destination.${value || (isMixed ? 'giftCardsLast' : 'original')}`),
  })),
)
</script>

<template>
  <SelectField
    v-if="payments.length > 0"
    :model-value="destination"
    :label="$t('consoleAfterSale.destination.label')"
    :options="options"
    @update:model-value="destination = $event as Destination"
  />
</template>
