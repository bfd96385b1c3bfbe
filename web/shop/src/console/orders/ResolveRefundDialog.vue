<script setup lang="ts">
import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import { useFormat } from '@/ui/useFormat'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { ResolveRefundMutation } from '../payments/documents'
import type { ConsoleRefund, Resolution } from './useOrders'

/** Resends or abandons a stalled refund, or discards one that is due, after a warning about the consequences. */
const props = defineProps<{ paymentId: string; refund: ConsoleRefund; resolution: Resolution }>()
const emit = defineEmits<{ tried: []; close: [] }>()
const { t } = useI18n()
const { money } = useFormat()
const toast = useToast()
const { run, pending, userErrors, fault } = useAction(ResolveRefundMutation)
const reason = ref('')

async function resolve() {
  const { paymentId, refund, resolution } = props
  const sent = resolution === 'DISCARD' ? 'ABANDON' : resolution
  const isDone = await run({ paymentId, refundId: refund.id, resolution: sent, reason: reason.value.trim() })
  // It may have taken effect even without a response.
  emit('tried')
  if (!isDone) return
  toast.add({ title: t(`consoleOrders.refund.resolve.${resolution}.done`), icon: 'i-lucide-check' })
  emit('close')
}
</script>

<template>
  <FormDialog
    open
    :title="$t(`consoleOrders.refund.resolve.${resolution}.title`)"
    :text="$t(`consoleOrders.refund.resolve.${resolution}.text`, { amount: money(refund.amount) })"
    :confirm="$t(`consoleOrders.refund.resolve.${resolution}.action`)"
    :disabled="reason.trim() === ''"
    destructive
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="resolve"
  >
    <UFormField :label="$t('consoleOrders.reason')" required>
      <UInput v-model="reason" maxlength="500" class="w-full" />
    </UFormField>
  </FormDialog>
</template>
