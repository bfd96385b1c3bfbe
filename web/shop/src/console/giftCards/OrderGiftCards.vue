<script setup lang="ts">
import { computed, watch } from 'vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import type { ConsoleOrder } from '../orders/useOrders'
import SectionHead from '../parts/layout/SectionHead.vue'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { OrderGiftCardsQuery } from './documents'
import GiftCardTable from './GiftCardTable.vue'

/** The gift cards that an order bought or got as store credit. Other orders send no query. */
const props = defineProps<{ order: ConsoleOrder }>()

const EVERY_MS = 20_000
const pause = computed(
  () =>
    !props.order.items.some(({ giftCard }) => giftCard) && !props.order.refunds.some(({ storeCredit }) => storeCredit),
)
const { data, error, refresh } = usePolledQuery(
  { query: OrderGiftCardsQuery, variables: { id: props.order.id }, pause },
  EVERY_MS,
)
const cards = computed(() => data.value?.order?.giftCards ?? [])

watch(
  () => [props.order, ...props.order.refunds].map(({ status }) => status).join(),
  () => void refresh(),
)
</script>

<template>
  <section v-if="error || cards.length > 0">
    <SectionHead :title="$t('consoleGiftCards.issued')" />
    <FaultNotice v-if="error" :fault="error" @retry="refresh" />
    <GiftCardTable v-else :cards="cards" :fetching="false" />
  </section>
</template>
