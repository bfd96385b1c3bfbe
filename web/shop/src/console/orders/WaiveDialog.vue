<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import { useFormat } from '@/ui/useFormat'
import type { Money } from '@/ui/useFormat'
import { useFinish } from '../afterSale/useFinish'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { WaiveOrderBalanceMutation } from '../payments/documents'

/** Waives the balance that was due when the dialog opened. */
const props = defineProps<{ orderId: string; due: Money }>()
const emit = defineEmits<{ tried: []; close: [] }>()

const { money } = useFormat()
const finish = useFinish(emit)
const { run, pending, userErrors, fault } = useAction(WaiveOrderBalanceMutation)
const reason = ref('')

async function waive() {
  const { amount, currencyCode } = props.due
  const payload = await run({
    orderId: props.orderId,
    reason: reason.value.trim() || null,
    expectedBalanceDue: { amount, currencyCode },
  })
  finish(payload, 'consoleOrders.waive.done')
}
</script>

<template>
  <FormDialog
    open
    :title="$t('consoleOrders.waive.title', { amount: money(due) })"
    :text="$t('consoleOrders.waive.text')"
    :confirm="$t('consoleOrders.waive.action')"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="waive"
  >
    <UFormField :label="$t('consoleOrders.reason')" :hint="$t('consoleOrders.optional')">
      <UInput v-model="reason" maxlength="500" class="w-full" />
    </UFormField>
  </FormDialog>
</template>
