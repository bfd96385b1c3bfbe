<script setup lang="ts">
import { computed, reactive } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRoute } from 'vue-router'
import type { Account } from '@/graphql/session'
import { generalErrors } from '@/graphql/errors'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import TextField from '@/ui/TextField.vue'
import { KeepAccountMutation } from './documents'
import { loginFrom } from './loginFrom'
import { useAccountRules } from './useAccountRules'
import { useEntry } from './useAdmission'
import { useConfirmationLink } from './useConfirmationLink'

/** Converts a guest to a full account by adding a password. */
const props = defineProps<{ user: Account }>()

const { locale } = useI18n()
const route = useRoute()
const { tryWith, pending, errors, fault } = useEntry(KeepAccountMutation)
const rulesOf = useAccountRules()
const form = reactive({ password: '' })
// Every guest's order page has this form, so it asks nothing until it is used.
const { sendsEmail, announce } = useConfirmationLink(() => form.password === '')
const isTaken = computed(() => errors.value.some(({ field }) => field?.[0] === 'email'))

async function submit() {
  if (await tryWith({ password: form.password, language: locale.value })) announce(props.user.email)
}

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
    <div class="flex flex-wrap gap-3">
      <UButton type="submit" size="lg" :loading="pending">{{ $t('account.guest.keep') }}</UButton>
      <UButton v-if="isTaken" :to="loginFrom(route.fullPath)" color="neutral" variant="outline" size="lg">
        {{ $t('account.login') }}
      </UButton>
    </div>
    <p v-if="sendsEmail && !isTaken" class="text-sm text-muted">{{ $t('account.verify.follows') }}</p>
  </FieldForm>
</template>
