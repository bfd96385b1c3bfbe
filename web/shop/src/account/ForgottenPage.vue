<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { reactive, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRoute } from 'vue-router'
import { generalErrors } from '@/graphql/errors'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import FieldForm from '@/ui/FieldForm.vue'
import TextField from '@/ui/TextField.vue'
import { RequestResetMutation, ResetOfferQuery } from './documents'
import { useAccountRules } from './useAccountRules'
import { useWayOn } from './useLogin'

const { locale } = useI18n()
const route = useRoute()
const { data, error, executeQuery } = useQuery({ query: ResetOfferQuery })
const { run, pending, userErrors, fault } = useAction(RequestResetMutation)
const rulesOf = useAccountRules()
// The email's link opens another tab. This one returns to the page that the visitor came from.
useWayOn()
const form = reactive({ email: '' })
/** The address that the email was sent to, if it has an account. */
const askedFor = ref('')

async function submit() {
  const email = form.email.trim()
  askedFor.value = ''
  if (await run({ email, language: locale.value })) askedFor.value = email
}
</script>

<template>
  <div class="page py-14 sm:py-20">
    <div class="max-w-sm">
      <h1 class="text-title font-semibold text-highlighted">
        {{ $t(route.query.claim ? 'account.claim.title' : 'account.forgotten.title') }}
      </h1>
      <FaultNotice v-if="error && !data" :fault="error" class="mt-8" @retry="executeQuery" />
      <p v-else-if="data && !data.passwordResetByMail" class="mt-4 text-muted">{{ $t('account.forgotten.ask') }}</p>
      <template v-else-if="data">
        <p class="mt-4 text-muted">{{ $t(route.query.claim ? 'account.claim.lead' : 'account.forgotten.lead') }}</p>
        <FieldForm
          :state="form"
          domain="account"
          :errors="userErrors"
          :rules="() => rulesOf(form)"
          class="mt-8"
          @submit="submit"
        >
          <TextField v-model="form.email" name="email" :label="$t('account.email')" type="email" autocomplete="email" />
          <ActionErrors :errors="generalErrors(userErrors)" :fault="fault" domain="account" />
          <UButton type="submit" size="xl" block :loading="pending">{{ $t('account.forgotten.send') }}</UButton>
        </FieldForm>
        <p role="status" class="mt-6 text-default">
          {{ askedFor ? $t('account.forgotten.sent', { email: askedFor }) : '' }}
        </p>
      </template>
    </div>
  </div>
</template>
