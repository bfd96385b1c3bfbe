<script setup lang="ts">
import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import TextField from '@/ui/TextField.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { CorrectEmailMutation } from './documents'
import type { Account } from './useCustomers'

/** Corrects the email address of an admin or a staff member, which needs the caller's password. */
const props = defineProps<{ account: Account }>()
const emit = defineEmits<{ close: []; saved: [] }>()
const { t } = useI18n()
const toast = useToast()
const { run, pending, userErrors, fault } = useAction(CorrectEmailMutation)

const email = ref(props.account.email)
const password = ref('')

async function confirm() {
  if (!(await run({ id: props.account.id, email: email.value, currentPassword: password.value }))) return
  toast.add({ title: t('consoleCustomers.correct.done'), icon: 'i-lucide-check' })
  emit('saved')
  emit('close')
}
</script>

<template>
  <FormDialog
    open
    :title="$t('consoleCustomers.correct.action')"
    :text="$t('consoleCustomers.correct.text')"
    :confirm="$t('consoleCustomers.correct.save')"
    :disabled="!email.trim() || !password"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="confirm"
  >
    <!-- Not type="email": browsers refuse pasted and international addresses that the server accepts. -->
    <TextField
      v-model="email"
      name="email"
      :label="$t('consoleCustomers.email')"
      inputmode="email"
      autocomplete="off"
    />
    <TextField
      v-model="password"
      name="currentPassword"
      :label="$t('consoleCustomers.correct.password')"
      type="password"
      autocomplete="current-password"
    />
  </FormDialog>
</template>
