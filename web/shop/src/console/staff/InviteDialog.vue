<script setup lang="ts">
import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import SecretDialog from '../parts/dialogs/SecretDialog.vue'
import { InviteStaffMutation } from './documents'
import RoleSelect from './RoleSelect.vue'
import type { Role } from './useStaff'

defineProps<{ roles: readonly Role[] }>()
const emit = defineEmits<{ close: [] }>()
const { locale } = useI18n()
const action = useAction(InviteStaffMutation)

const email = ref('')
const roleId = ref('')
/** Set only if the shop cannot send email. */
const link = ref('')

async function invite() {
  const payload = await action.run({ email: email.value.trim(), roleId: roleId.value, language: locale.value })
  if (payload?.url) link.value = new URL(payload.url, location.origin).href
  return payload && !payload.url
}
</script>

<template>
  <SecretDialog
    v-if="link"
    :title="$t('consoleStaff.invite.linkTitle')"
    :text="$t('consoleStaff.invite.linkText', { email })"
    :secret="link"
    lost=""
    @close="emit('close')"
  />
  <FormDialog
    v-else
    :title="$t('consoleStaff.invite.action')"
    :text="$t('consoleStaff.invite.text')"
    :confirm="$t('consoleStaff.invite.confirm')"
    :success="$t('consoleStaff.invite.done')"
    :disabled="!email.trim() || !roleId"
    :action="action"
    :submit="invite"
    @close="emit('close')"
  >
    <UFormField :label="$t('consoleStaff.email')">
      <UInput v-model="email" inputmode="email" maxlength="254" autocomplete="off" class="w-full" />
    </UFormField>
    <RoleSelect v-model="roleId" :roles="roles" />
  </FormDialog>
</template>
