<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { EncryptSecretsMutation } from './documents'

const { t } = useI18n()
const toast = useToast()
const action = useAction(EncryptSecretsMutation)

async function confirm() {
  if (!(await action.run({}))) return
  toast.add({ title: t('consoleStatus.encrypt.done'), description: t('consoleStatus.clears'), icon: 'i-lucide-check' })
  return true
}
</script>

<template>
  <FormDialog
    :title="$t('consoleStatus.encrypt.title')"
    :text="$t('consoleStatus.encrypt.text')"
    :confirm="$t('consoleStatus.encrypt.action')"
    :action="action"
    :submit="confirm"
  />
</template>
