<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import SelectField from '@/ui/SelectField.vue'
import CopyId from '../parts/values/CopyId.vue'
import ConnectionField from './ConnectionField.vue'
import type { ConnectionForm } from './connectionForm'

/** A payment provider's credentials, and what to enter in its dashboard for the webhook. */
const props = defineProps<{ kind: 'STRIPE' | 'PAYPAL'; backendUrl: string; keepsSaved: boolean; hasWebhook: boolean }>()
const form = defineModel<ConnectionForm>('form', { required: true })
const { t } = useI18n()

const WEBHOOKS = {
  STRIPE: {
    field: 'webhookSecret',
    path: '/webhooks/stripe',
    events: 'checkout.session.*, payment_intent.*, refund.*, charge.refunded, charge.dispute.*',
  },
  PAYPAL: {
    field: 'webhookId',
    path: '/webhooks/paypal',
    events: 'CHECKOUT.ORDER.APPROVED, PAYMENT.CAPTURE.*, PAYMENT.REFUND.*, CUSTOMER.DISPUTE.*',
  },
} as const

const webhook = computed(() => WEBHOOKS[props.kind])
const webhookUrl = computed(() => props.backendUrl.trim().replace(/\/+$/, '') + webhook.value.path)
const modes = computed(() =>
  ['sandbox', 'live'].map((value) => ({ value, text: t(`consoleConnections.modes.${value}`) })),
)
const placeholder = computed(() => (props.keepsSaved ? t('consoleConnections.keep') : undefined))
// New credentials may be another account's, to which the saved webhook does not belong.
const keepsWebhook = computed(() => props.hasWebhook && !form.value.secretKey && !form.value.clientId)
</script>

<template>
  <ConnectionField
    v-if="kind === 'STRIPE'"
    v-model="form.secretKey"
    name="secretKey"
    secret
    :placeholder="placeholder"
    :help="$t('consoleConnections.help.secretKey')"
  />
  <template v-else>
    <SelectField v-model="form.mode" :label="$t('consoleConnections.fields.mode')" :options="modes" large />
    <ConnectionField
      v-model="form.clientId"
      name="clientId"
      :placeholder="placeholder"
      :help="$t('consoleConnections.help.clientId')"
    />
    <ConnectionField v-model="form.clientSecret" name="clientSecret" secret :placeholder="placeholder" />
  </template>
  <div class="space-y-2 rounded-md bg-muted p-4 text-sm text-toned">
    <p>{{ $t(`consoleConnections.${kind}.webhook`) }}</p>
    <CopyId :id="webhookUrl" :label="$t('consoleConnections.webhookUrl')" whole class="text-highlighted" />
    <p class="pb-1">
      {{ $t('consoleConnections.events') }}
      <code class="text-xs">{{ webhook.events }}</code>
    </p>
    <ConnectionField
      v-model="form[webhook.field]"
      :name="webhook.field"
      :secret="kind === 'STRIPE'"
      optional
      :placeholder="keepsWebhook ? placeholder : undefined"
    />
  </div>
</template>
