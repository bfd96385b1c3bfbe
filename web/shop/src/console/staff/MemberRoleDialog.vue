<script setup lang="ts">
import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { SetStaffRoleMutation } from './documents'
import RoleSelect from './RoleSelect.vue'
import type { Member, Role } from './useStaff'

const props = defineProps<{ member: Member; roles: readonly Role[] }>()
const emit = defineEmits<{ close: [] }>()
const { t } = useI18n()
const toast = useToast()
const { run, pending, userErrors, fault } = useAction(SetStaffRoleMutation)
const roleId = ref(props.member.role?.id ?? '')

async function save() {
  if (!(await run({ userId: props.member.id, roleId: roleId.value }))) return
  toast.add({ title: t('consoleStaff.setRole.done'), icon: 'i-lucide-check' })
  emit('close')
}
</script>

<template>
  <FormDialog
    open
    :title="$t('consoleStaff.setRole.action')"
    :text="$t('consoleStaff.setRole.text', { name: member.email })"
    :confirm="$t('console.save')"
    :disabled="roleId === member.role?.id"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="save"
  >
    <RoleSelect v-model="roleId" :roles="roles" />
  </FormDialog>
</template>
