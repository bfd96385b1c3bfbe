<script setup lang="ts">
import { useAction } from '@/graphql/useAction'
import { DeleteWebhookMutation, RotateWebhookSecretMutation, UpdateWebhookMutation } from './documents'
import EndpointActions from './EndpointActions.vue'
import WebhookForm from './WebhookForm.vue'
import type { Webhook } from './webhooks'

/** The buttons that change a webhook, with their dialogs. */
defineProps<{ webhook: Webhook }>()
const update = useAction(UpdateWebhookMutation)
const rotation = useAction(RotateWebhookSecretMutation)
const deletion = useAction(DeleteWebhookMutation)
</script>

<template>
  <EndpointActions
    :endpoint="webhook"
    texts="consoleWebhooks"
    :list="{ name: 'console-webhooks' }"
    :update
    :rotation
    :deletion
  >
    <template #edit="{ close }">
      <WebhookForm
        :webhook="webhook"
        :action="update"
        :save="(fields) => update.run({ id: webhook.id, ...fields })"
        :success="$t('consoleWebhooks.saved')"
        @close="close"
      />
    </template>
  </EndpointActions>
</template>
