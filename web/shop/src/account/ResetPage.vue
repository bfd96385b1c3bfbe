<script setup lang="ts">
import { reactive } from 'vue'
import { useI18n } from 'vue-i18n'
import { RouterLink, useRoute, useRouter } from 'vue-router'
import { generalErrors } from '@/graphql/errors'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import TextField from '@/ui/TextField.vue'
import CodeField from './CodeField.vue'
import { ResetPasswordMutation } from './documents'
import GuestNote from './GuestNote.vue'
import { useAccountRules } from './useAccountRules'
import { useLinkEntry } from './useAdmission'
import { useCodeStep } from './useCodeStep'
import { useGuestCartId } from './useGuestCartId'

const { locale } = useI18n()
const route = useRoute()
const router = useRouter()
const { tryWith, pending, errors, fault } = useLinkEntry(ResetPasswordMutation)
const { needsCode, code, totpCode, shownErrors } = useCodeStep(errors)
const rulesOf = useAccountRules()
const findCart = useGuestCartId()
const form = reactive({ newPassword: '' })

/** In the URL's fragment, which browsers never send. */
const tokenOf = (hash: string) => new URLSearchParams(hash.slice(1)).get('token') ?? ''

async function submit() {
  const input = { token: tokenOf(route.hash), newPassword: form.newPassword, language: locale.value }
  const isDone = await tryWith({ ...input, totpCode: totpCode.value, cartId: await findCart() })
  // Replaced, so that the used token leaves the history.
  if (isDone) await router.replace({ name: 'account' })
}
</script>

<template>
  <div class="page py-14 sm:py-20">
    <div class="max-w-sm">
      <h1 class="text-title font-semibold text-highlighted">{{ $t('account.reset.title') }}</h1>
      <p class="mt-4 text-muted">{{ $t('account.reset.lead') }}</p>
      <GuestNote />
      <FieldForm
        :state="form"
        domain="account"
        :errors="shownErrors"
        :rules="() => rulesOf(form)"
        class="mt-8"
        @submit="submit"
      >
        <TextField
          v-model="form.newPassword"
          name="newPassword"
          :label="$t('account.newPassword')"
          :help="$t('account.passwordHelp')"
          type="password"
          autocomplete="new-password"
        />
        <CodeField v-if="needsCode" v-model="code" />
        <ActionErrors :errors="generalErrors(shownErrors)" :fault="fault" domain="account" />
        <UButton type="submit" size="xl" block :loading="pending">{{ $t('account.reset.save') }}</UButton>
      </FieldForm>
      <p class="mt-8">
        <RouterLink :to="{ name: 'forgotten-password' }" class="font-medium text-primary underline underline-offset-4">
          {{ $t('account.reset.again') }}
        </RouterLink>
      </p>
    </div>
  </div>
</template>
