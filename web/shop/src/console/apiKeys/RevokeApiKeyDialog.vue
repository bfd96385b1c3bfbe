<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import type { ApiKey } from './apiKeys'
import { RevokeApiKeyMutation } from './documents'

const props = defineProps<{ apiKey: ApiKey }>()
const emit = defineEmits<{ close: [] }>()
const { t } = useI18n()
const toast = useToast()
const { run, pending, userErrors, fault } = useAction(RevokeApiKeyMutation)

async function confirm() {
  if (!(await run({ id: props.apiKey.id }))) return
  toast.add({ title: t('consoleApiKeys.revoke.done'), icon: 'i-lucide-check' })
  emit('close')
}
</script>

<template>
  <FormDialog
    open
    destructive
    :title="$t('consoleApiKeys.revoke.title', { name: apiKey.name })"
    :text="$t('consoleApiKeys.revoke.text')"
    :confirm="$t('consoleApiKeys.revoke.confirm')"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="confirm"
  />
</template>
