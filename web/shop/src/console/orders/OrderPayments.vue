<script setup lang="ts">
import { shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { amountOf } from '@/orders/holds'
import MoneyText from '@/ui/MoneyText.vue'
import { useSession } from '@/account/useSession'
import PaymentRefundForm from '../afterSale/PaymentRefundForm.vue'
import { usePaymentRefund } from '../afterSale/usePaymentRefund'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import OutcomeTag from '../parts/values/OutcomeTag.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import TimeText from '../parts/time/TimeText.vue'
import { lookOfPayment } from './outcomes'
import ResolveRefundDialog from './ResolveRefundDialog.vue'
import TakeBackDialog from './TakeBackDialog.vue'
import { useFailures } from './useFailures'
import { useMethodName } from './useMethodName'
import type { ConsolePayment, ConsoleRefund, Resolution } from './useOrders'

/** An order's charges and refunds; null while the payments service is unavailable. */
defineProps<{ payments: readonly ConsolePayment[] | null; orderMethod?: string }>()
const emit = defineEmits<{ tried: [] }>()

const { can } = useSession()
const { t } = useI18n()
const methodOf = useMethodName()
const paymentRefund = usePaymentRefund()
const { nameOf, detailOf, refundReasonOf } = useFailures()
const recording = shallowRef<ConsolePayment | null>(null)
/** The recorded refund that is about to be reversed. */
const takingBack = shallowRef<{ paymentId: string; refund: ConsoleRefund } | null>(null)
function statusOf(payment: ConsolePayment) {
  if (payment.failureCode === 'HOLD_RELEASED') return 'VOIDED'
  return payment.processing && payment.status === 'PENDING' ? 'PROCESSING' : payment.status
}

function reasonOf({ overpayment, origin, reason }: ConsoleRefund) {
  if (overpayment) return t('consoleOrders.refund.overpayment')
  return origin === 'SHOP' ? refundReasonOf(reason) : t(`consoleOrders.refund.origin.${origin}`)
}

const resolving = shallowRef<{ paymentId: string; refund: ConsoleRefund; resolution: Resolution } | null>(null)
function resolutionsOf(payment: ConsolePayment, refund: ConsoleRefund): Resolution[] {
  if (!can('REFUNDS_WRITE')) return []
  if (refund.stalled) return ['RESEND', 'ABANDON']
  return payment.manual && refund.status === 'PENDING' ? ['DISCARD'] : []
}
</script>

<template>
  <section>
    <SectionHead :title="$t('consoleOrders.payments.title')"><slot /></SectionHead>
    <p v-if="!payments?.length" class="border-t border-default py-4 text-sm text-muted">
      {{ $t(`consoleOrders.payments.${payments ? 'none' : 'unknown'}`) }}
    </p>
    <ul v-else class="divide-y divide-(--ui-border-muted) border-y border-default text-sm">
      <li v-for="payment in payments" :key="payment.id" class="py-3">
        <div class="flex flex-wrap items-center gap-x-5 gap-y-1.5">
          <OutcomeTag
            :text="$t(`consoleOrders.payments.status.${statusOf(payment)}`)"
            v-bind="lookOfPayment(statusOf(payment))"
          />
          <MoneyText :value="amountOf(payment)" class="text-highlighted" />
          <span class="text-muted">{{ methodOf(payment, orderMethod) }}</span>
          <TimeText :at="payment.createdAt" class="text-muted" />
          <SecondaryButton
            v-if="payment.refundDue && can('REFUNDS_WRITE')"
            class="ml-auto"
            size="sm"
            icon="i-lucide-undo-2"
            @click="recording = payment"
          >
            {{ $t('consoleOrders.refund.record') }}
          </SecondaryButton>
        </div>
        <p v-if="payment.failureCode" class="mt-1 text-muted">
          {{ nameOf(payment.failureCode) }}
          <span v-if="detailOf(payment)" lang="en">· {{ detailOf(payment) }}</span>
        </p>
        <p v-if="payment.providerReason" class="mt-1 wrap-anywhere text-muted">
          {{ $t('consoleOrders.payments.providerReason') }}
          <code class="text-[0.8125rem]">{{ payment.providerReason }}</code>
        </p>
        <p v-if="payment.rounding" class="mt-1 text-muted">
          {{ $t('consoleOrders.payments.rounding') }}
          <MoneyText :value="payment.rounding" />
        </p>
        <p v-for="dispute in payment.disputes" :key="dispute.reference" class="mt-2 flex flex-wrap gap-x-4 text-muted">
          <span class="font-medium text-highlighted">{{ $t(`consoleOrders.dispute.${dispute.status}`) }}</span>
          <MoneyText :value="dispute.amount" />
          <code class="text-[0.8125rem]">{{ dispute.reason }} · {{ dispute.reference }}</code>
          <TimeText :at="dispute.createdAt" class="ml-auto" />
        </p>
        <ul v-if="payment.refunds.length > 0" class="mt-2 space-y-1 border-l-2 border-default pl-4">
          <li v-for="refund in payment.refunds" :key="refund.id" class="flex flex-wrap gap-x-4 text-muted">
            <!-- prettier-ignore -->
            <span>−<MoneyText :value="refund.amount" /></span>
            <span>
              {{ $t(`consoleOrders.refund.status.${refund.storeCredit ? 'STORE_CREDIT' : refund.status}`) }}
              <span v-if="refund.failureReason" lang="en">· {{ refund.failureReason }}</span>
            </span>
            <span>{{ reasonOf(refund) }}</span>
            <UButton
              v-for="resolution in resolutionsOf(payment, refund)"
              :key="resolution"
              class="p-0"
              variant="link"
              size="sm"
              @click="resolving = { paymentId: payment.id, refund, resolution }"
            >
              {{ $t(`consoleOrders.refund.resolve.${resolution}.action`) }}
            </UButton>
            <UButton
              v-if="refund.returnedElsewhere && can('REFUNDS_WRITE')"
              class="p-0"
              variant="link"
              size="sm"
              @click="takingBack = { paymentId: payment.id, refund }"
            >
              {{ $t('consoleOrders.refund.takeBack.action') }}
            </UButton>
            <TimeText :at="refund.createdAt" class="ml-auto" />
          </li>
        </ul>
      </li>
    </ul>
    <UModal
      v-if="recording"
      open
      :title="$t('consoleOrders.refund.record')"
      :description="methodOf(recording, orderMethod)"
      @update:open="recording = null"
    >
      <template #body>
        <PaymentRefundForm
          :payment="recording"
          :action="paymentRefund"
          @tried="emit('tried')"
          @close="recording = null"
        />
      </template>
    </UModal>
    <TakeBackDialog v-if="takingBack" v-bind="takingBack" @tried="emit('tried')" @close="takingBack = null" />
    <ResolveRefundDialog v-if="resolving" v-bind="resolving" @tried="emit('tried')" @close="resolving = null" />
  </section>
</template>
