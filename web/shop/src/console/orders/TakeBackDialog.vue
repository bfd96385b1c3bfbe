<script setup lang="ts">
import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import { useFormat } from '@/ui/useFormat'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { TakeBackRefundMutation } from '../payments/documents'
import type { ConsoleRefund } from './useOrders'

/** Reverses a refund that was recorded by mistake, with a reason. */
const props = defineProps<{ paymentId: string; refund: ConsoleRefund }>()
const emit = defineEmits<{ tried: []; close: [] }>()
const { t } = useI18n()
const { money } = useFormat()
const toast = useToast()
const { run, pending, userErrors, fault } = useAction(TakeBackRefundMutation)
const reason = ref('')

async function takeBack() {
  const isDone = await run({ paymentId: props.paymentId, refundId: props.refund.id, reason: reason.value.trim() })
  // It may have succeeded without a response.
  emit('tried')
  if (!isDone) return
  toast.add({ title: t('consoleOrders.refund.takeBack.done'), icon: 'i-lucide-check' })
  emit('close')
}
</script>

<template>
  <FormDialog
    open
    :title="$t('consoleOrders.refund.takeBack.title')"
    :text="$t('consoleOrders.refund.takeBack.text', { amount: money(refund.amount) })"
    :confirm="$t('consoleOrders.refund.takeBack.action')"
    :disabled="reason.trim() === ''"
    destructive
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="takeBack"
  >
    <UFormField :label="$t('consoleOrders.reason')" required>
      <UInput v-model="reason" maxlength="500" class="w-full" />
    </UFormField>
  </FormDialog>
</template>
