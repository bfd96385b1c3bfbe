<script setup lang="ts">
import { reactive, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { generalErrors } from '@/graphql/errors'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import TextField from '@/ui/TextField.vue'
import { ChangePasswordMutation } from './documents'
import { tellTabs } from './sessionTabs'
import { useAccountRules } from './useAccountRules'
import { useSession } from './useSession'

defineProps<{ hasPassword: boolean }>()

const { locale } = useI18n()
const { adopt } = useSession()
const { run, pending, userErrors, fault } = useAction(ChangePasswordMutation)
const rulesOf = useAccountRules()
const form = reactive({ currentPassword: '', newPassword: '' })
const isSaved = ref(false)

async function submit() {
  isSaved.value = false
  const payload = await run({ ...form, language: locale.value })
  if (!payload?.user || !payload.token) return
  adopt({ user: payload.user, token: payload.token })
  tellTabs('login')
  Object.assign(form, { currentPassword: '', newPassword: '' })
  isSaved.value = true
}
</script>

<template>
  <FieldForm
    :state="form"
    domain="account"
    :errors="userErrors"
    :rules="() => rulesOf({ newPassword: form.newPassword })"
    @submit="submit"
  >
    <TextField
      v-if="hasPassword"
      v-model="form.currentPassword"
      name="currentPassword"
      :label="$t('account.currentPassword')"
      type="password"
      autocomplete="current-password"
    />
    <TextField
      v-model="form.newPassword"
      name="newPassword"
      :label="$t('account.newPassword')"
      :help="$t('account.passwordHelp')"
      type="password"
      autocomplete="new-password"
    />
    <ActionErrors :errors="generalErrors(userErrors)" :fault="fault" domain="account" />
    <div class="flex items-center gap-4">
      <UButton type="submit" size="lg" :loading="pending">
        {{ $t(hasPassword ? 'account.changePassword' : 'account.setPassword') }}
      </UButton>
      <p role="status" class="text-sm text-success">{{ isSaved ? $t('account.passwordChanged') : '' }}</p>
    </div>
  </FieldForm>
</template>
