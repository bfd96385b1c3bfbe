<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import { useFormat } from '@/ui/useFormat'
import type { Money } from '@/ui/useFormat'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { WaiveOrderBalanceMutation } from '../payments/documents'

/** Waives the balance that was due when the dialog opened. */
const props = defineProps<{ orderId: string; due: Money }>()

const { money } = useFormat()
const action = useAction(WaiveOrderBalanceMutation)
const reason = ref('')

function waive() {
  const expectedBalanceDue = { amount: props.due.amount, currencyCode: props.due.currencyCode }
  return action.run({ orderId: props.orderId, reason: reason.value.trim() || null, expectedBalanceDue })
}
</script>

<template>
  <FormDialog
    :title="$t('consoleOrders.waive.title', { amount: money(due) })"
    :text="$t('consoleOrders.waive.text')"
    :confirm="$t('consoleOrders.waive.action')"
    :success="$t('consoleOrders.waive.done')"
    :action="action"
    :submit="waive"
  >
    <UFormField :label="$t('consoleOrders.reason')" :hint="$t('consoleOrders.optional')">
      <UInput v-model="reason" maxlength="500" class="w-full" />
    </UFormField>
  </FormDialog>
</template>
