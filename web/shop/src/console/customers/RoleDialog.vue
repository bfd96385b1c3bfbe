<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { SetRoleMutation } from './documents'
import type { Account } from './useCustomers'

/** Grants or removes the admin role. */
const props = defineProps<{ account: Account }>()
const emit = defineEmits<{ close: [] }>()
const { t } = useI18n()
const toast = useToast()
const { run, pending, userErrors, fault } = useAction(SetRoleMutation)

const role = computed(() => (props.account.role === 'ADMIN' ? 'USER' : 'ADMIN'))

async function confirm() {
  if (!(await run({ userId: props.account.id, role: role.value }))) return
  toast.add({ title: t('consoleCustomers.change.done'), icon: 'i-lucide-check' })
  emit('close')
}
</script>

<template>
  <FormDialog
    open
    :title="$t(`consoleCustomers.change.${role}.title`, { email: account.email })"
    :text="$t(`consoleCustomers.change.${role}.text`)"
    :confirm="$t(`consoleCustomers.change.${role}.action`)"
    :destructive="role === 'USER'"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="confirm"
  />
</template>
