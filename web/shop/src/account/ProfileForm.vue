<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { generalErrors } from '@/graphql/errors'
import type { Account } from '@/graphql/session'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import TextField from '@/ui/TextField.vue'
import { UpdateProfileMutation } from './documents'
import { useAccountRules } from './useAccountRules'
import { useSession } from './useSession'

const props = defineProps<{ user: Account; hasPassword: boolean }>()

const { locale } = useI18n()
const { rename } = useSession()
const { run, pending, userErrors, fault } = useAction(UpdateProfileMutation)
const rulesOf = useAccountRules()
const form = reactive({ email: props.user.email, username: props.user.username, currentPassword: '' })
const isSaved = ref(false)
const needsPassword = computed(
  () => props.hasPassword && form.email.trim().toLowerCase() !== props.user.email.toLowerCase(),
)

async function submit() {
  isSaved.value = false
  const name = props.user.isGuest ? {} : { username: form.username.trim() }
  const proof = needsPassword.value ? { currentPassword: form.currentPassword } : {}
  const payload = await run({ email: form.email.trim(), ...name, ...proof, language: locale.value })
  if (!payload?.user) return
  rename(payload.user)
  Object.assign(form, { email: payload.user.email, currentPassword: '' })
  isSaved.value = true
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
      <UButton type="submit" size="lg" :loading="pending">{{ $t('account.save') }}</UButton>
      <p role="status" class="text-sm text-success">{{ isSaved ? $t('account.saved') : '' }}</p>
    </div>
  </FieldForm>
</template>
