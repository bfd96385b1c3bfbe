<script setup lang="ts">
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

const actions = {
  remove: useAction(RemoveStaffMemberMutation),
  resetTotp: useAction(ResetStaffTotpMutation),
  revoke: useAction(RevokeStaffInvitationMutation),
  deleteRole: useAction(DeleteStaffRoleMutation),
}

function confirm() {
  const { kind, id } = props.removal
  return kind === 'remove' || kind === 'resetTotp' ? actions[kind].run({ userId: id }) : actions[kind].run({ id })
}
</script>

<template>
  <FormDialog
    destructive
    :title="$t(`consoleStaff.${removal.kind}.title`)"
    :text="$t(`consoleStaff.${removal.kind}.text`, { name: removal.name })"
    :confirm="$t(`consoleStaff.${removal.kind}.action`)"
    :success="$t(`consoleStaff.${removal.kind}.done`)"
    :action="actions[removal.kind]"
    :submit="confirm"
  />
</template>
