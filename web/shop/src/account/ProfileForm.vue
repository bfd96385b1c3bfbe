<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { generalErrors } from '@/graphql/errors'
import type { Account } from '@/graphql/session'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import TextField from '@/ui/TextField.vue'
import { isSameEmail } from './accountRules'
import { UpdateProfileMutation } from './documents'
import { useAccountRules } from './useAccountRules'
import { useSendsEmail } from './useSendsEmail'
import { useSession } from './useSession'

const props = defineProps<{ user: Account; hasPassword: boolean }>()

const { locale, t } = useI18n()
const { rename } = useSession()
const { run, pending, userErrors, fault } = useAction(UpdateProfileMutation)
const rulesOf = useAccountRules()
const form = reactive({ email: props.user.email, username: props.user.username, currentPassword: '' })
const sendsEmail = useSendsEmail()
const status = ref('')
const changesEmail = computed(() => !isSameEmail(form.email, props.user.email))
const needsPassword = computed(() => props.hasPassword && changesEmail.value)

/** What follows from a new address, as keys below `account.emailChange`. */
const effects = computed(() => {
  const [isAccount, mails] = [!props.user.isGuest, sendsEmail.value]
  const applies = {
    link: mails && isAccount,
    orders: mails,
    reset: mails && isAccount,
    newsletter: true,
    devices: isAccount,
  }
  return Object.entries(applies).flatMap(([effect, isTrue]) => (isTrue && changesEmail.value ? effect : []))
})

async function submit() {
  status.value = ''
  const sendsLink = effects.value.includes('link')
  const name = props.user.isGuest ? {} : { username: form.username.trim() }
  const proof = needsPassword.value ? { currentPassword: form.currentPassword } : {}
  const payload = await run({ email: form.email.trim(), ...name, ...proof, language: locale.value })
  if (!payload?.user) return
  const { email } = payload.user
  rename(payload.user)
  Object.assign(form, { email, currentPassword: '' })
  status.value = sendsLink ? `${t('account.saved')} ${t('account.verify.sent', { email })}` : t('account.saved')
}
</script>

<template>
  <FieldForm
    :state="form"
    domain="account"
    :errors="userErrors"
    :rules="() => rulesOf({ email: form.email, username: form.username })"
    @submit="submit"
  >
    <TextField v-model="form.email" name="email" :label="$t('account.email')" type="email" autocomplete="email" />
    <div aria-live="polite" class="empty:mb-0">
      <ul v-if="effects.length > 0" class="list-disc space-y-1 pl-5 text-sm text-muted">
        <li v-for="effect in effects" :key="effect">{{ $t(`account.emailChange.${effect}`) }}</li>
      </ul>
    </div>
    <TextField
      v-if="needsPassword"
      v-model="form.currentPassword"
      name="currentPassword"
      :label="$t('account.currentPassword')"
      type="password"
      autocomplete="current-password"
    />
    <!-- A guest's username is generated and never shown. -->
    <TextField
      v-if="!user.isGuest"
      v-model="form.username"
      name="username"
      :label="$t('account.username')"
      autocomplete="username"
    />
    <ActionErrors :errors="generalErrors(userErrors)" :fault="fault" domain="account" />
    <div class="flex items-center gap-4">
      <UButton type="submit" size="lg" class="shrink-0" :loading="pending">{{ $t('account.save') }}</UButton>
      <p role="status" class="min-w-0 text-sm wrap-anywhere text-success">{{ status }}</p>
    </div>
  </FieldForm>
</template>
