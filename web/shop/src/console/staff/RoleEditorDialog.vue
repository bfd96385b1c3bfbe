<script setup lang="ts">
import { ref } from 'vue'
import type { Permission } from '@/graphql/session'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import PermissionPicker from '../parts/access/PermissionPicker.vue'
import { CreateStaffRoleMutation, UpdateStaffRoleMutation } from './documents'
import type { Role } from './useStaff'

/** Edits a role, or creates one if `edited` is null. */
const props = defineProps<{ edited: Role | null }>()
const creation = useAction(CreateStaffRoleMutation)
const update = useAction(UpdateStaffRoleMutation)

const name = ref(props.edited?.name ?? '')
const permissions = ref<Permission[]>([...(props.edited?.permissions ?? [])])

function save() {
  const input = { name: name.value.trim(), permissions: permissions.value }
  return props.edited ? update.run({ ...input, id: props.edited.id }) : creation.run(input)
}
</script>

<template>
  <FormDialog
    :title="$t(edited ? 'consoleStaff.editor.edit' : 'consoleStaff.editor.new')"
    :text="$t('consoleStaff.editor.text')"
    :confirm="$t('console.save')"
    :success="$t('consoleStaff.editor.done')"
    :disabled="!name.trim() || permissions.length === 0"
    :action="edited ? update : creation"
    :submit="save"
  >
    <UFormField :label="$t('consoleStaff.editor.name')">
      <UInput v-model="name" maxlength="64" autocomplete="off" class="w-full" />
    </UFormField>
    <PermissionPicker v-model="permissions" />
  </FormDialog>
</template>
