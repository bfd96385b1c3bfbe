<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import ActionDialog from '../parts/ActionDialog.vue'
import { SetRoleMutation } from './documents'
import type { Customer } from './useCustomers'

/** Grants or removes the admin role. */
const props = defineProps<{ customer: Customer }>()
const emit = defineEmits<{ close: [] }>()
const { t } = useI18n()
const toast = useToast()
const { run, pending, userErrors, fault } = useAction(SetRoleMutation)

const role = computed(() => (props.customer.role === 'ADMIN' ? 'USER' : 'ADMIN'))

async function confirm() {
  if (!(await run({ userId: props.customer.id, role: role.value }))) return
  toast.add({ title: t('consoleCustomers.change.done'), icon: 'i-lucide-check' })
  emit('close')
}
</script>

<template>
  <ActionDialog
    open
    :title="$t(`consoleCustomers.change.${role}.title`, { email: customer.email })"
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
