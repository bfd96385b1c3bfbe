<script setup lang="ts">
import { reactive } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink, useRoute } from 'vue-router'
import { generalErrors } from '@/graphql/errors'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import TextField from '@/ui/TextField.vue'
import ClaimOffer from './ClaimOffer.vue'
import GuestNote from './GuestNote.vue'
import { useAccountRules } from './useAccountRules'
import { useConfirmationLink } from './useConfirmationLink'
import { useLogin, useWayOn } from './useLogin'

const { locale } = useI18n()
const route = useRoute()
const { register, pending, errors, fault } = useLogin()
useWayOn()
const rulesOf = useAccountRules()
const { sendsEmail, announce } = useConfirmationLink()
const form = reactive({ email: '', username: '', password: '' })

async function submit() {
  const email = form.email.trim()
  if (await register({ ...form, email, username: form.username.trim(), language: locale.value })) announce(email)
}
</script>

<template>
  <div class="page py-14 sm:py-20">
    <div class="max-w-sm">
      <h1 class="text-title font-semibold text-highlighted">{{ $t('account.register') }}</h1>
      <p class="mt-4 text-muted">{{ $t('account.registerLead') }}</p>
      <GuestNote />
      <FieldForm
        :state="form"
        domain="account"
        :errors="errors"
        :rules="() => rulesOf(form)"
        class="mt-8"
        @submit="submit"
      >
        <TextField v-model="form.email" name="email" :label="$t('account.email')" type="email" autocomplete="email" />
        <TextField v-model="form.username" name="username" :label="$t('account.username')" autocomplete="username" />
        <TextField
          v-model="form.password"
          name="password"
          :label="$t('account.password')"
          :help="$t('account.passwordHelp')"
          type="password"
          autocomplete="new-password"
        />
        <ActionErrors :errors="generalErrors(errors)" :fault="fault" domain="account" />
        <UButton type="submit" size="xl" block :loading="pending">{{ $t('account.register') }}</UButton>
        <p v-if="sendsEmail" class="text-sm text-muted">{{ $t('account.verify.follows') }}</p>
      </FieldForm>
      <p class="mt-8 text-muted">
        {{ $t('account.known') }}
        <RouterLink
          :to="{ name: 'login', query: route.query }"
          replace
          class="font-medium text-primary underline underline-offset-4"
        >
          {{ $t('account.login') }}
        </RouterLink>
      </p>
      <ClaimOffer />
    </div>
  </div>
</template>
