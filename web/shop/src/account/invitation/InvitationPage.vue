<script setup lang="ts">
import { computed, reactive } from 'vue'
import { RouterLink, useRouter } from 'vue-router'
import { generalErrors } from '@/graphql/errors'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import FieldForm from '@/ui/FieldForm.vue'
import TextField from '@/ui/TextField.vue'
import CodeField from '../CodeField.vue'
import { useAccountRules } from '../useAccountRules'
import { useCodeStep } from '../useCodeStep'
import { useInvitation } from './useInvitation'

const router = useRouter()
const { invitation, error, retry, accept, pending, errors, fault } = useInvitation()
const { needsCode, code, totpCode, shownErrors } = useCodeStep(errors)
const rulesOf = useAccountRules()
const form = reactive({ username: '', password: '' })
const rules = () => (invitation.value?.hasAccount ? [] : rulesOf(form))
/** For an existing account, an error at the password means that it is incorrect, not too short. */
const domain = computed(() => (invitation.value?.hasAccount ? 'account.invitation' : 'account'))

async function submit() {
  const proof = invitation.value?.hasAccount ? { totpCode: totpCode.value } : { username: form.username.trim() }
  // Replaced, so that the token leaves the history.
  if (await accept({ ...proof, password: form.password })) await router.replace('/console')
}
</script>

<template>
  <div class="page py-14 sm:py-20">
    <div class="max-w-sm">
      <h1 class="text-title font-semibold text-highlighted">{{ $t('account.invitation.title') }}</h1>
      <template v-if="invitation">
        <p class="mt-4 text-muted">
          {{ $t('account.invitation.lead', { role: invitation.roleName }) }}
          {{ $t(invitation.hasAccount ? 'account.invitation.existing' : 'account.invitation.new') }}
        </p>
        <FieldForm
          :key="domain"
          :state="form"
          :domain="domain"
          :errors="shownErrors"
          :rules="rules"
          class="mt-8"
          @submit="submit"
        >
          <TextField
            :model-value="invitation.email"
            name="email"
            :label="$t('account.email')"
            type="email"
            autocomplete="username"
            readonly
          />
          <TextField
            v-if="!invitation.hasAccount"
            v-model="form.username"
            name="username"
            :label="$t('account.username')"
            autocomplete="nickname"
          />
          <TextField
            v-model="form.password"
            name="password"
            :label="$t('account.password')"
            :help="invitation.hasAccount ? undefined : $t('account.passwordHelp')"
            type="password"
            :autocomplete="invitation.hasAccount ? 'current-password' : 'new-password'"
          />
          <CodeField v-if="needsCode" v-model="code" />
          <ActionErrors :errors="generalErrors(shownErrors)" :fault="fault" domain="account" />
          <UButton type="submit" size="xl" block :loading="pending">{{ $t('account.invitation.accept') }}</UButton>
        </FieldForm>
        <p v-if="invitation.hasAccount" class="mt-4 text-sm">
          <RouterLink
            :to="{ name: 'forgotten-password' }"
            class="text-muted underline underline-offset-4 hover:text-default"
          >
            {{ $t('account.forgotten.link') }}
          </RouterLink>
        </p>
      </template>
      <FaultNotice v-else-if="error" :fault="error" class="mt-8" @retry="retry" />
      <template v-else-if="invitation === null">
        <p class="mt-4 text-muted">{{ $t('account.invitation.invalid') }}</p>
        <UButton to="/console" size="xl" color="neutral" variant="outline" class="mt-8">
          {{ $t('account.login') }}
        </UButton>
      </template>
      <USkeleton v-else class="mt-8 h-64" aria-hidden="true" />
    </div>
  </div>
</template>
