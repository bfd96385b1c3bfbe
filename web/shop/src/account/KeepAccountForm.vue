<script setup lang="ts">
import { reactive } from 'vue'
import type { Account } from '@/graphql/session'
import { generalErrors } from '@/graphql/errors'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import TextField from '@/ui/TextField.vue'
import { KeepAccountMutation } from './documents'
import { useAccountRules } from './useAccountRules'
import { useEntry } from './useAdmission'

/** Converts a guest to a full account by adding a password. */
defineProps<{ user: Account }>()

const { tryWith, pending, errors, fault } = useEntry(KeepAccountMutation)
const rulesOf = useAccountRules()
const form = reactive({ password: '' })
const submit = () => tryWith({ password: form.password })

/** An error about the email address, which has no field here. */
const isOfNoField = () =>
  generalErrors(
    errors.value.map((error) =>
      error.field?.[0] === 'email' ? { ...error, field: null, code: 'GUEST_EMAIL_TAKEN' } : error,
    ),
  )
</script>

<template>
  <FieldForm
    :state="form"
    domain="account"
    :errors="errors.filter(({ field }) => field?.[0] !== 'email')"
    :rules="() => rulesOf(form)"
    @submit="submit"
  >
    <!-- The username for password managers. -->
    <input type="email" name="email" :value="user.email" autocomplete="username" readonly hidden />
    <TextField
      v-model="form.password"
      name="password"
      :label="$t('account.password')"
      :help="$t('account.passwordHelp')"
      type="password"
      autocomplete="new-password"
    />
    <ActionErrors :errors="isOfNoField()" :fault="fault" domain="account" />
    <UButton type="submit" size="lg" :loading="pending">{{ $t('account.guest.keep') }}</UButton>
  </FieldForm>
</template>
