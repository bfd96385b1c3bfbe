<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { DisableTotpMutation, RegenerateRecoveryCodesMutation } from './documents'

/** Replaces the recovery codes, or turns the second factor off. Both need the password and a code. */
const props = defineProps<{ change: 'regenerate' | 'disable' }>()
const emit = defineEmits<{ changed: [recoveryCodes: readonly string[]] }>()
const actions = { regenerate: useAction(RegenerateRecoveryCodesMutation), disable: useAction(DisableTotpMutation) }

const password = ref('')
const code = ref('')

async function confirm() {
  if (!(await actions[props.change].run({ password: password.value, code: code.value.trim() }))) return
  emit('changed', actions.regenerate.payload.value?.recoveryCodes ?? [])
  return true
}
</script>

<template>
  <FormDialog
    :title="$t(`consoleSecurity.${change}.title`)"
    :text="$t(`consoleSecurity.${change}.text`)"
    :confirm="$t(`consoleSecurity.${change}.action`)"
    :success="$t(`consoleSecurity.${change}.done`)"
    :destructive="change === 'disable'"
    :disabled="!password || !code.trim()"
    :action="actions[change]"
    :submit="confirm"
  >
    <UFormField :label="$t('consoleSecurity.password')">
      <UInput v-model="password" type="password" autocomplete="current-password" class="w-full" />
    </UFormField>
    <UFormField :label="$t('consoleSecurity.code')" :help="$t('consoleSecurity.codeHelp')">
      <UInput v-model="code" autocomplete="one-time-code" autocapitalize="off" class="w-full" />
    </UFormField>
  </FormDialog>
</template>
