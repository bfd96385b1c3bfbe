<script setup lang="ts">
import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import type { Permission } from '@/graphql/session'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import PermissionPicker from '../parts/access/PermissionPicker.vue'
import { CreateStaffRoleMutation, UpdateStaffRoleMutation } from './documents'
import type { Role } from './useStaff'

/** Edits a role, or creates one if `edited` is null. */
const props = defineProps<{ edited: Role | null }>()
const emit = defineEmits<{ close: [] }>()
const { t } = useI18n()
const toast = useToast()
const creation = useAction(CreateStaffRoleMutation)
const update = useAction(UpdateStaffRoleMutation)
const { pending, userErrors, fault } = props.edited ? update : creation

const name = ref(props.edited?.name ?? '')
const permissions = ref<Permission[]>([...(props.edited?.permissions ?? [])])

async function save() {
  const input = { name: name.value.trim(), permissions: permissions.value }
  const payload = props.edited ? await update.run({ ...input, id: props.edited.id }) : await creation.run(input)
  if (!payload) return
  toast.add({ title: t('consoleStaff.editor.done'), icon: 'i-lucide-check' })
  emit('close')
}
</script>

<template>
  <FormDialog
    open
    :title="$t(edited ? 'consoleStaff.editor.edit' : 'consoleStaff.editor.new')"
    :text="$t('consoleStaff.editor.text')"
    :confirm="$t('console.save')"
    :disabled="!name.trim() || permissions.length === 0"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="save"
  >
    <UFormField :label="$t('consoleStaff.editor.name')">
      <UInput v-model="name" maxlength="64" autocomplete="off" class="w-full" />
    </UFormField>
    <PermissionPicker v-model="permissions" />
  </FormDialog>
</template>
