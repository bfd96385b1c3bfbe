<script setup lang="ts">
import { useEventListener } from '@vueuse/core'
import { watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSendsEmail } from '@/account/useSendsEmail'
import { hasCode } from '@/graphql/errors'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import { SetCheckoutReminderMutation } from './documents'

const props = defineProps<{ cartId: string; email: string }>()
const isAgreed = defineModel<boolean>()
const { locale } = useI18n()
const sendsEmail = useSendsEmail()
const { run, pending, userErrors, fault } = useAction(SetCheckoutReminderMutation)

const wanted = () => ({
  cartId: props.cartId,
  email: isAgreed.value && /.@.+\.../.test(props.email) ? props.email.trim() : null,
})
let sent = JSON.stringify({ ...wanted(), email: null })

/** A change during a request is sent after it. A failure is retried on the next event, and a refusal is not. */
async function save() {
  const input = wanted()
  if (JSON.stringify(input) === sent || pending.value) return
  await run({ ...input, language: locale.value })
  if (fault.value && !hasCode(fault.value, 'RATE_LIMITED')) return
  sent = JSON.stringify(input)
  await save()
}

watch([isAgreed, () => props.cartId], save, { immediate: true })
// A half-typed address may be a stranger's, so the address is sent only once its field is left.
useEventListener(['focusout', 'click'], save)
</script>

<template>
  <div v-if="sendsEmail" class="space-y-2">
    <UCheckbox v-model="isAgreed" :label="$t('checkout.reminders.consent')" />
    <ActionErrors :errors="userErrors" :fault="fault" domain="checkout.reminders" />
  </div>
</template>
