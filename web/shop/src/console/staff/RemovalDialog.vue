<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import {
  DeleteStaffRoleMutation,
  RemoveStaffMemberMutation,
  ResetStaffTotpMutation,
  RevokeStaffInvitationMutation,
} from './documents'
import type { Removal } from './useStaff'

/** Confirms the removal of a member, a member's second factor, an invitation or a role. */
const props = defineProps<{ removal: Removal }>()
const emit = defineEmits<{ close: [] }>()
const { t } = useI18n()
const toast = useToast()

const actions = {
  remove: useAction(RemoveStaffMemberMutation),
  resetTotp: useAction(ResetStaffTotpMutation),
  revoke: useAction(RevokeStaffInvitationMutation),
  deleteRole: useAction(DeleteStaffRoleMutation),
}
const { pending, userErrors, fault } = actions[props.removal.kind]

async function confirm() {
  const { kind, id } = props.removal
  const payload =
    kind === 'remove' || kind === 'resetTotp'
      ? await actions[kind].run({ userId: id })
      : await actions[kind].run({ id })
  if (!payload) return
  toast.add({ title: t(`consoleStaff.${kind}.done`), icon: 'i-lucide-check' })
  emit('close')
}
</script>

<template>
  <FormDialog
    open
    destructive
    :title="$t(`consoleStaff.${removal.kind}.title`)"
    :text="$t(`consoleStaff.${removal.kind}.text`, { name: removal.name })"
    :confirm="$t(`consoleStaff.${removal.kind}.action`)"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="confirm"
  />
</template>
