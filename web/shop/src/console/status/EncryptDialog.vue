<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { EncryptSecretsMutation } from './documents'

const emit = defineEmits<{ close: [] }>()
const { t } = useI18n()
const toast = useToast()
const { run, pending, userErrors, fault } = useAction(EncryptSecretsMutation)

async function confirm() {
  if (!(await run({}))) return
  toast.add({ title: t('consoleStatus.encrypt.done'), description: t('consoleStatus.clears'), icon: 'i-lucide-check' })
  emit('close')
}
</script>

<template>
  <FormDialog
    open
    :title="$t('consoleStatus.encrypt.title')"
    :text="$t('consoleStatus.encrypt.text')"
    :confirm="$t('consoleStatus.encrypt.action')"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="confirm"
  />
</template>
