<script setup lang="ts">
import { computed } from 'vue'
import UnitList from '@/orders/UnitList.vue'
import MoneyText from '@/ui/MoneyText.vue'
import { isZero } from '@/ui/money'
import { useFormat } from '@/ui/useFormat'
import { useFailures } from '../orders/useFailures'
import type { ConsoleOrder } from '../orders/useOrders'
import OutcomeTag from '../parts/values/OutcomeTag.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import TimeText from '../parts/time/TimeText.vue'

/** An order's refunds by line. Refunds of a plain amount are listed only under the payment, and an even exchange is no refund. */
const props = defineProps<{ order: ConsoleOrder }>()
const { money } = useFormat()
const { refundReasonOf } = useFailures()

type Refund = ConsoleOrder['refunds'][number]

const LOOKS = {
  PENDING: { icon: 'i-lucide-circle-dashed', tone: 'busy' },
  SUCCEEDED: { icon: 'i-lucide-undo-2', tone: 'quiet' },
  FAILED: { icon: 'i-lucide-circle-x', tone: 'bad' },
} as const

const refunds = computed(() =>
  props.order.refunds.filter(({ byItem, exchange, paidOut }) => byItem && !(exchange && isZero(paidOut.amount))),
)
const isAllOffset = (refund: Refund) =>
  refund.status === 'SUCCEEDED' && !isZero(refund.offset.amount) && isZero(refund.paidOut.amount)
const returnNumber = (returnId: string | null) => props.order.returns.find(({ id }) => id === returnId)?.number
</script>

<template>
  <section v-if="refunds.length > 0">
    <SectionHead :title="$t('consoleAfterSale.refunds.title')" />
    <ul class="divide-y divide-(--ui-border-muted) border-y border-default text-sm">
      <li v-for="refund in refunds" :key="refund.id" class="space-y-1.5 py-3">
        <div class="flex flex-wrap items-baseline gap-x-5">
          <OutcomeTag
            :text="$t(`consoleAfterSale.refunds.status.${isAllOffset(refund) ? 'OFFSET' : refund.status}`)"
            :icon="LOOKS[refund.status].icon"
            :tone="LOOKS[refund.status].tone"
          />
          <MoneyText :value="refund.exchange ? refund.paidOut : refund.amount" class="text-highlighted" />
          <span v-if="!refund.exchange && !isZero(refund.tax.amount)" class="text-muted">
            {{ $t('consoleAfterSale.preview.tax', { amount: money(refund.tax) }) }}
          </span>
          <TimeText :at="refund.createdAt" class="ml-auto text-muted" />
        </div>
        <p v-if="refund.exchange" class="text-muted">{{ $t('consoleAfterSale.refunds.forExchange') }}</p>
        <UnitList v-else :lines="order.items" :items="refund.items" />
        <p v-if="!isZero(refund.shipping.amount)" class="text-toned">
          {{ $t('consoleAfterSale.preview.shipping') }}
          <MoneyText :value="refund.shipping" />
        </p>
        <p v-if="returnNumber(refund.returnId)" class="text-muted">
          {{ $t('consoleAfterSale.refunds.forReturn', { number: returnNumber(refund.returnId) }) }}
        </p>
        <p v-else-if="refund.reason && !refund.exchange" class="text-muted [overflow-wrap:anywhere]">
          {{ refundReasonOf(refund.reason) }}
        </p>
        <p v-if="!refund.exchange && !isZero(refund.offset.amount)" class="text-muted">
          {{ $t('consoleAfterSale.refunds.offset', { amount: money(refund.offset) }) }}
        </p>
        <p v-if="refund.storeCredit && !isAllOffset(refund)" class="text-muted">
          {{ $t('consoleAfterSale.refunds.storeCredit', { amount: money(refund.paidOut) }) }}
        </p>
        <template v-if="refund.status === 'FAILED'">
          <p v-if="refund.failureReason" lang="en" class="text-error">{{ refund.failureReason }}</p>
        </template>
        <p
          v-else-if="order.payments?.some(({ refundDue }) => refundDue) && refund.status === 'PENDING'"
          class="border-l-2 border-warning pl-3"
        >
          {{ $t('consoleAfterSale.refunds.manual') }}
        </p>
      </li>
    </ul>
  </section>
</template>
