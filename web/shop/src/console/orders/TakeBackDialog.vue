<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import { useFormat } from '@/ui/useFormat'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { TakeBackRefundMutation } from '../payments/documents'
import type { ConsoleRefund } from './useOrders'

/** Reverses a refund that was recorded by mistake, with a reason. */
defineProps<{ paymentId: string; refund: ConsoleRefund }>()
const { money } = useFormat()
const action = useAction(TakeBackRefundMutation)
const reason = ref('')
</script>

<template>
  <FormDialog
    :title="$t('consoleOrders.refund.takeBack.title')"
    :text="$t('consoleOrders.refund.takeBack.text', { amount: money(refund.amount) })"
    :confirm="$t('consoleOrders.refund.takeBack.action')"
    :success="$t('consoleOrders.refund.takeBack.done')"
    :disabled="reason.trim() === ''"
    destructive
    :action="action"
    :submit="() => action.run({ paymentId, refundId: refund.id, reason: reason.trim() })"
  >
    <UFormField :label="$t('consoleOrders.reason')" required>
      <UInput v-model="reason" maxlength="500" class="w-full" />
    </UFormField>
  </FormDialog>
</template>
