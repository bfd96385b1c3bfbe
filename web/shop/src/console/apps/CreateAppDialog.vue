<script setup lang="ts">
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import { useAction } from '@/graphql/useAction'
import { CreateAppMutation } from './documents'
import AppForm from './AppForm.vue'
import AppSecret from './AppSecret.vue'

/** Creates an app, shows its secret, and then opens its page. */
const emit = defineEmits<{ close: [] }>()
const router = useRouter()
const { run, pending, userErrors, fault, payload } = useAction(CreateAppMutation)
const id = computed(() => payload.value?.app?.id)
</script>

<template>
  <AppSecret
    v-if="id"
    :secret="payload?.secret ?? null"
    @close="router.push({ name: 'console-app', params: { id } })"
  />
  <AppForm v-else :pending="pending" :errors="userErrors" :fault="fault" @save="run" @close="emit('close')" />
</template>
