<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { useClipboard } from '@vueuse/core'
import { computed } from 'vue'
import { useSession } from '@/account/useSession'
import { PaymentOptionsQuery } from '@/checkout/documents'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { PayOrderBalanceMutation } from '../payments/documents'
import { hasBalance } from './outcomes'
import type { ConsoleOrder } from './useOrders'

/** Copies the link to an order's payment page. A balance that has no open page gets one first. */
const props = defineProps<{ order: ConsoleOrder }>()
const emit = defineEmits<{ tried: [] }>()

const { can } = useSession()
const { copy, copied } = useClipboard({ legacy: true })
const { run, pending, userErrors, fault } = useAction(PayOrderBalanceMutation)

const mayCreate = computed(() => hasBalance(props.order) && can('ORDERS_WRITE'))
const variables = computed(() => ({ currencyCode: props.order.balanceDue.currencyCode }))
const { data } = useQuery({ query: PaymentOptionsQuery, variables, pause: computed(() => !mayCreate.value) })
const method = computed(() => {
  const offered = (mayCreate.value && data.value?.paymentOptions?.pages.map(({ paymentMethod }) => paymentMethod)) || []
  return offered.find((name) => name === props.order.paymentMethod) ?? offered[0]
})

async function copyOrCreate() {
  // The URL of the test payment page can be relative.
  if (props.order.paymentUrl) return copy(new URL(props.order.paymentUrl, location.origin).href)
  if (method.value) await run({ orderId: props.order.id, paymentMethod: method.value })
  emit('tried')
}
</script>

<template>
  <SecondaryButton
    v-if="order.paymentUrl || method"
    size="sm"
    :icon="copied ? 'i-lucide-check' : order.paymentUrl ? 'i-lucide-copy' : 'i-lucide-link'"
    :loading="pending"
    @click="copyOrCreate"
  >
    {{ $t(copied ? 'console.copied' : `consoleOrders.awaiting.${order.paymentUrl ? 'copy' : 'create'}`) }}
  </SecondaryButton>
  <ActionErrors domain="console" :errors="userErrors" :fault="fault" class="w-full" />
</template>
