<script setup lang="ts">
import { computed, ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import UnitList from '@/orders/UnitList.vue'
import { isPaidDirectly } from '../orders/outcomes'
import type { ConsoleItem, ConsoleOrder } from '../orders/useOrders'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { ApproveReturnMutation, CloseReturnMutation, DeclineReturnMutation } from './documents'
import type { ConsoleReturn } from './steps'

/** Approves, declines or closes a return, with a message to the customer. */
const props = defineProps<{ order: ConsoleOrder; request: ConsoleReturn; step: 'approve' | 'decline' | 'close' }>()

const actions = {
  approve: useAction(ApproveReturnMutation),
  decline: useAction(DeclineReturnMutation),
  close: useAction(CloseReturnMutation),
}
const message = ref('')

/** The units that approving a withdrawal cancels and refunds. */
const cancelled = computed(() => {
  const items: readonly ConsoleItem[] = props.step === 'approve' && props.request.withdrawalId ? props.order.items : []
  return items
    .map(({ id, name, unshippedQuantity }) => ({ itemId: id, name, quantity: unshippedQuantity }))
    .filter(({ quantity }) => quantity > 0)
})

function confirm() {
  const { step, request } = props
  const text = message.value.trim()
  const input = { id: request.id, message: text || null }
  const run = {
    approve: () => actions.approve.run({ ...input, recordLater: isPaidDirectly(props.order) }),
    decline: () => actions.decline.run({ ...input, message: text }),
    close: () => actions.close.run(input),
  }
  return run[step]()
}
</script>

<template>
  <FormDialog
    :title="$t(`consoleReturns.${step}.title`, { number: request.number })"
    :text="$t(`consoleReturns.${step}.${cancelled.length > 0 ? 'withdrawal' : 'text'}`)"
    :confirm="$t(`consoleReturns.${step}.action`)"
    :success="$t(`consoleReturns.${step}.done`)"
    :destructive="step !== 'approve' || cancelled.length > 0"
    :disabled="step === 'decline' && message.trim() === ''"
    :action="actions[step]"
    :submit="confirm"
  >
    <UnitList :lines="order.items" :items="cancelled" />
    <p
      v-if="cancelled.length > 0 && isPaidDirectly(order)"
      class="border-l-2 border-warning pl-3 text-sm font-medium text-highlighted"
    >
      {{ $t('consoleReturns.approve.manual') }}
    </p>
    <UFormField
      :label="$t('consoleReturns.message')"
      :required="step === 'decline'"
      :hint="step === 'decline' ? undefined : $t('consoleOrders.optional')"
    >
      <UTextarea v-model="message" :rows="3" maxlength="1000" class="w-full" />
    </UFormField>
  </FormDialog>
</template>
