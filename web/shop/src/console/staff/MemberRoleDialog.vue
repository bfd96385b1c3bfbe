<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { SetStaffRoleMutation } from './documents'
import RoleSelect from './RoleSelect.vue'
import type { Member, Role } from './useStaff'

const props = defineProps<{ member: Member; roles: readonly Role[] }>()
const action = useAction(SetStaffRoleMutation)
const roleId = ref(props.member.role?.id ?? '')
</script>

<template>
  <FormDialog
    :title="$t('consoleStaff.setRole.action')"
    :text="$t('consoleStaff.setRole.text', { name: member.email })"
    :confirm="$t('console.save')"
    :success="$t('consoleStaff.setRole.done')"
    :disabled="roleId === member.role?.id"
    :action="action"
    :submit="() => action.run({ userId: member.id, roleId })"
  >
    <RoleSelect v-model="roleId" :roles="roles" />
  </FormDialog>
</template>
