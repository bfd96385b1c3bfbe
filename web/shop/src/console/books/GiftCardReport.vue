<script setup lang="ts">
import { computed } from 'vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { GiftCardReportQuery } from './documents'
import SumTable from './SumTable.vue'

/** The calculation of the gift cards' outstanding balance, for each currency. Renders nothing in a shop without any. */
const props = defineProps<{ from: string; to: string }>()

const EVERY_MS = 300_000
const LINES = [
  { name: 'opening', sign: '' },
  { name: 'sold', sign: '+' },
  { name: 'given', sign: '+' },
  { name: 'storeCredit', sign: '+' },
  { name: 'refunded', sign: '+' },
  { name: 'spent', sign: '−' },
  { name: 'withdrawn', sign: '−' },
  { name: 'outstanding', sign: '=' },
] as const

const variables = computed(() => ({ from: props.from, to: props.to }))
const { data, error, isCurrent, refresh } = usePolledQuery({ query: GiftCardReportQuery, variables }, EVERY_MS)
</script>

<template>
  <section v-if="error || data?.giftCardReport.length">
    <SectionHead :title="$t('consoleGiftCards.title')" />
    <FaultNotice v-if="error" :fault="error" @retry="refresh" />
    <LoadingLines v-else-if="!isCurrent" :count="LINES.length" />
    <div v-else class="space-y-6 text-sm">
      <SumTable
        v-for="totals in data?.giftCardReport"
        :key="totals.opening.currencyCode"
        :lines="LINES"
        :amounts="totals"
        texts="consoleBooks.giftCards.lines"
      >
        {{ $t('consoleBooks.giftCards.caption', { currency: totals.opening.currencyCode }) }}
      </SumTable>
      <p class="text-muted">{{ $t('consoleBooks.giftCards.text') }}</p>
    </div>
  </section>
</template>
