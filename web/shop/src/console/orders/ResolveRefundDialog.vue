<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import { useFormat } from '@/ui/useFormat'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { ResolveRefundMutation } from '../payments/documents'
import type { ConsoleRefund, Resolution } from './useOrders'

/** Resends or abandons a stalled refund, or discards one that is due, after a warning about the consequences. */
const props = defineProps<{ paymentId: string; refund: ConsoleRefund; resolution: Resolution }>()
const { money } = useFormat()
const action = useAction(ResolveRefundMutation)
const reason = ref('')

function resolve() {
  const { paymentId, refund, resolution } = props
  const sent = resolution === 'DISCARD' ? 'ABANDON' : resolution
  return action.run({ paymentId, refundId: refund.id, resolution: sent, reason: reason.value.trim() })
}
</script>

<template>
  <FormDialog
    :title="$t(`consoleOrders.refund.resolve.${resolution}.title`)"
    :text="$t(`consoleOrders.refund.resolve.${resolution}.text`, { amount: money(refund.amount) })"
    :confirm="$t(`consoleOrders.refund.resolve.${resolution}.action`)"
    :success="$t(`consoleOrders.refund.resolve.${resolution}.done`)"
    :disabled="reason.trim() === ''"
    destructive
    :action="action"
    :submit="resolve"
  >
    <UFormField :label="$t('consoleOrders.reason')" required>
      <UInput v-model="reason" maxlength="500" class="w-full" />
    </UFormField>
  </FormDialog>
</template>
