<script setup lang="ts">
import { reactive } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { generalErrors } from '@/graphql/errors'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import TextField from '@/ui/TextField.vue'
import { CreateFirstAdminMutation } from './setupDocuments'
import { useAccountRules } from './useAccountRules'
import { useEntry } from './useAdmission'

/** Creates the first admin: with the token of a setup link, or without one for the demo admin. */
const route = useRoute()
const router = useRouter()
const { tryWith, pending, errors, fault } = useEntry(CreateFirstAdminMutation)
const rulesOf = useAccountRules()
const form = reactive({ email: '', username: '', password: '' })

async function submit() {
  const token = new URLSearchParams(route.hash.slice(1)).get('token')
  const isDone = await tryWith({
    token,
    email: form.email.trim(),
    username: form.username.trim(),
    password: form.password,
  })
  // Replaced, so that the token leaves the history.
  if (isDone) await router.replace('/console/setup')
}
</script>

<template>
  <div class="page py-14 sm:py-20">
    <div class="max-w-sm">
      <h1 class="text-title font-semibold text-highlighted">{{ $t('account.setup.title') }}</h1>
      <p class="mt-4 text-muted">{{ $t('account.setup.lead') }}</p>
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
        <UButton type="submit" size="xl" block :loading="pending">{{ $t('account.setup.create') }}</UButton>
      </FieldForm>
    </div>
  </div>
</template>
