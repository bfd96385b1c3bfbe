<script setup lang="ts">
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import { useAction } from '@/graphql/useAction'
import { CreateWebhookMutation } from './documents'
import EndpointSecret from './EndpointSecret.vue'
import WebhookForm from './WebhookForm.vue'

/** Creates a webhook, shows its secret, and then opens its page. */
const emit = defineEmits<{ close: [] }>()
const router = useRouter()
const action = useAction(CreateWebhookMutation)
/** Reports no success, which would close the dialog before it shows the secret. */
const create = (fields: Parameters<typeof action.run>[0]) => void action.run(fields)
const id = computed(() => action.payload.value?.webhook?.id)
</script>

<template>
  <EndpointSecret
    v-if="id"
    texts="consoleWebhooks"
    :secret="action.payload.value?.secret ?? null"
    @close="router.push({ name: 'console-webhook', params: { id } })"
  />
  <WebhookForm v-else :action="action" :save="create" @close="emit('close')" />
</template>
