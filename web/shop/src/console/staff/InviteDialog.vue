<script setup lang="ts">
import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import SecretDialog from '../parts/dialogs/SecretDialog.vue'
import { InviteStaffMutation } from './documents'
import RoleSelect from './RoleSelect.vue'
import type { Role } from './useStaff'

defineProps<{ roles: readonly Role[] }>()
const emit = defineEmits<{ close: [] }>()
const { t, locale } = useI18n()
const toast = useToast()
const { run, pending, userErrors, fault } = useAction(InviteStaffMutation)

const email = ref('')
const roleId = ref('')
/** Set only if the shop cannot send email. */
const link = ref('')

async function invite() {
  const payload = await run({ email: email.value.trim(), roleId: roleId.value, language: locale.value })
  if (payload?.url) link.value = new URL(payload.url, location.origin).href
  else if (payload) {
    toast.add({ title: t('consoleStaff.invite.done'), icon: 'i-lucide-check' })
    emit('close')
  }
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
    open
    :title="$t('consoleStaff.invite.action')"
    :text="$t('consoleStaff.invite.text')"
    :confirm="$t('consoleStaff.invite.confirm')"
    :disabled="!email.trim() || !roleId"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="invite"
  >
    <UFormField :label="$t('consoleStaff.email')">
      <UInput v-model="email" inputmode="email" maxlength="254" autocomplete="off" class="w-full" />
    </UFormField>
    <RoleSelect v-model="roleId" :roles="roles" />
  </FormDialog>
</template>
