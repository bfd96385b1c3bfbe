<script setup lang="ts">
import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { DisableTotpMutation, RegenerateRecoveryCodesMutation } from './documents'

/** Replaces the recovery codes, or turns the second factor off. Both need the password and a code. */
const props = defineProps<{ change: 'regenerate' | 'disable' }>()
const emit = defineEmits<{ done: [recoveryCodes: readonly string[]]; close: [] }>()
const { t } = useI18n()
const toast = useToast()
const actions = { regenerate: useAction(RegenerateRecoveryCodesMutation), disable: useAction(DisableTotpMutation) }
const { pending, userErrors, fault } = actions[props.change]

const password = ref('')
const code = ref('')

async function confirm() {
  if (!(await actions[props.change].run({ password: password.value, code: code.value.trim() }))) return
  toast.add({ title: t(`consoleSecurity.${props.change}.done`), icon: 'i-lucide-check' })
  emit('done', actions.regenerate.payload.value?.recoveryCodes ?? [])
}
</script>

<template>
  <FormDialog
    open
    :title="$t(`consoleSecurity.${change}.title`)"
    :text="$t(`consoleSecurity.${change}.text`)"
    :confirm="$t(`consoleSecurity.${change}.action`)"
    :destructive="change === 'disable'"
    :disabled="!password || !code.trim()"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="confirm"
  >
    <UFormField :label="$t('consoleSecurity.password')">
      <UInput v-model="password" type="password" autocomplete="current-password" class="w-full" />
    </UFormField>
    <UFormField :label="$t('consoleSecurity.code')" :help="$t('consoleSecurity.codeHelp')">
      <UInput v-model="code" autocomplete="one-time-code" autocapitalize="off" class="w-full" />
    </UFormField>
  </FormDialog>
</template>
