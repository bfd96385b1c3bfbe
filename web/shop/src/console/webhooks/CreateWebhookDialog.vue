<script setup lang="ts">
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import { useAction } from '@/graphql/useAction'
import { CreateWebhookMutation } from './documents'
import WebhookForm from './WebhookForm.vue'
import WebhookSecret from './WebhookSecret.vue'

/** Creates a webhook, shows its secret, and then opens its page. */
const emit = defineEmits<{ close: [] }>()
const router = useRouter()
const { run, pending, userErrors, fault, payload } = useAction(CreateWebhookMutation)
const id = computed(() => payload.value?.webhook?.id)
</script>

<template>
  <WebhookSecret
    v-if="id"
    :secret="payload?.secret ?? null"
    @close="router.push({ name: 'console-webhook', params: { id } })"
  />
  <WebhookForm v-else :pending="pending" :errors="userErrors" :fault="fault" @save="run" @close="emit('close')" />
</template>
