<script setup lang="ts">
import { computed } from 'vue'
import { isPayLater, opensPage } from '@/checkout/payment/paymentMethods'
import { usePaymentOptions } from '@/checkout/payment/usePaymentMethods'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import { useFormat } from '@/ui/useFormat'
import { PayOrderBalanceMutation } from './documents'
import { keepLinkToken } from './paymentReturn'
import type { Order } from './useOrder'

/** What is left to pay for a confirmed order, and how to pay it. `token` is the order link's. */
const props = defineProps<{
  order: Pick<Order, 'id' | 'number' | 'status' | 'balanceDue' | 'paymentMethod' | 'paymentProcessing'>
  returnText?: string
  token?: string
}>()
const emit = defineEmits<{ refused: [] }>()
const { money } = useFormat()
const { offered, options, pageOf } = usePaymentOptions(computed(() => props.order.balanceDue.currencyCode))
const { run, pending, payload, userErrors, fault } = useAction(PayOrderBalanceMutation)

/** The order's own method comes first. */
const methods = computed(() =>
  offered.value
    ?.filter(opensPage)
    .sort((a, b) => Number(b === props.order.paymentMethod) - Number(a === props.order.paymentMethod)),
)
const labelOf = (method: string) =>
  `orders.balance.pay.${pageOf(method)?.name ? 'named' : options.value?.otherMethods ? 'online' : 'hosted'}`

async function pay(paymentMethod: string) {
  const { order, token } = props
  const url = (await run({ orderId: order.id, paymentMethod, token, language: document.documentElement.lang }))
    ?.paymentUrl
  if (!url) return emit('refused')
  if (token) keepLinkToken(order.id, token)
  location.assign(url)
}
</script>

<template>
  <section class="max-w-prose space-y-3 border-l-2 border-primary py-1 pl-4">
    <h2 class="text-xl font-semibold text-highlighted">
      {{ $t('orders.balance.amount', { amount: money(order.balanceDue) }) }}
    </h2>
    <p v-if="order.paymentProcessing">{{ $t('orders.balance.processing') }}</p>
    <!-- No buttons: the carrier would collect the amount as well. -->
    <p v-else-if="isPayLater(order.paymentMethod)">
      {{
        $t(order.status === 'DELIVERED' ? 'orders.balance.unrecorded' : `checkout.methods.${order.paymentMethod}.text`)
      }}
    </p>
    <template v-else>
      <p v-if="returnText">{{ $t(returnText) }}</p>
      <p v-if="order.paymentMethod === 'bank_transfer'">
        {{ $t('orders.balance.transfer', { number: order.number }) }}
      </p>
      <p v-else-if="methods?.length === 0">{{ $t('orders.balance.contact') }}</p>
      <div v-if="methods?.length !== 0" class="flex min-h-9 flex-wrap gap-3">
        <UButton
          v-for="(method, index) in methods"
          :key="method"
          class="pay-button"
          size="lg"
          :color="index === 0 ? 'primary' : 'neutral'"
          :variant="index === 0 ? 'solid' : 'outline'"
          :disabled="pending"
          loading-auto
          @click="pay(method)"
        >
          {{ $t(labelOf(method), { name: pageOf(method)?.name }) }}
        </UButton>
      </div>
      <p v-if="payload && !payload.paymentUrl && userErrors.length === 0" role="alert">
        {{ $t('orders.balance.notReady') }}
      </p>
      <ActionErrors :errors="userErrors" :fault="fault" domain="orders" />
    </template>
  </section>
</template>
