<script setup lang="ts">
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import { useAction } from '@/graphql/useAction'
import EndpointSecret from '../webhooks/EndpointSecret.vue'
import { CreateAppMutation } from './documents'
import AppForm from './AppForm.vue'
import type { AppSettings } from './useApps'

/** Creates an app, shows its secret, and then opens its page. */
const emit = defineEmits<{ close: [] }>()
const router = useRouter()
const action = useAction(CreateAppMutation)
/** Reports no success, which would close the dialog before it shows the secret. */
const create = (settings: AppSettings) => void action.run(settings)
const id = computed(() => action.payload.value?.app?.id)
</script>

<template>
  <EndpointSecret
    v-if="id"
    texts="consoleApps"
    :secret="action.payload.value?.secret ?? null"
    @close="router.push({ name: 'console-app', params: { id } })"
  />
  <AppForm v-else :action="action" :save="create" @close="emit('close')" />
</template>
