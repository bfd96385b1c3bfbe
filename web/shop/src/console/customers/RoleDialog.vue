<script setup lang="ts">
import { computed } from 'vue'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { SetRoleMutation } from './documents'
import type { Account } from './useCustomers'

/** Grants or removes the admin role. */
const props = defineProps<{ account: Account }>()
const action = useAction(SetRoleMutation)

const role = computed(() => (props.account.role === 'ADMIN' ? 'USER' : 'ADMIN'))
</script>

<template>
  <FormDialog
    :title="$t(`consoleCustomers.change.${role}.title`, { email: account.email })"
    :text="$t(`consoleCustomers.change.${role}.text`)"
    :confirm="$t(`consoleCustomers.change.${role}.action`)"
    :success="$t('consoleCustomers.change.done')"
    :destructive="role === 'USER'"
    :action="action"
    :submit="() => action.run({ userId: account.id, role })"
  />
</template>
