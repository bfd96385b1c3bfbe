<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import TextField from '@/ui/TextField.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { CorrectEmailMutation } from './documents'
import type { Account } from './useCustomers'

/** Corrects the email address of an admin or a staff member, which needs the caller's password. */
const props = defineProps<{ account: Account }>()
const action = useAction(CorrectEmailMutation)

const email = ref(props.account.email)
const password = ref('')
</script>

<template>
  <FormDialog
    :title="$t('consoleCustomers.correct.action')"
    :text="$t('consoleCustomers.correct.text')"
    :confirm="$t('consoleCustomers.correct.save')"
    :success="$t('consoleCustomers.correct.done')"
    :disabled="!email.trim() || !password"
    :action="action"
    :submit="() => action.run({ id: account.id, email, currentPassword: password })"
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
