<script setup lang="ts">
import { reactive, ref } from 'vue'
import { generalErrors } from '@/graphql/errors'
import { useAction } from '@/graphql/useAction'
import TextField from '@/ui/TextField.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { DetachOrderMutation } from './documents'

/** Takes a guest's order away from the customer whose email address the guest typed by mistake. */
defineProps<{ orderId: string; wrongEmail: string }>()
const action = useAction(DetachOrderMutation)
const form = reactive({ email: '' })
/** A choice of its own, so that Enter in the empty field does not end the order's emails. */
const isUnknown = ref(false)
</script>

<template>
  <FormDialog
    :title="$t('consoleOrders.detach.title')"
    :text="$t(`consoleOrders.detach.${wrongEmail ? 'text' : 'textWithoutEmail'}`, { email: wrongEmail })"
    :confirm="$t('consoleOrders.detach.confirm')"
    :success="$t('consoleOrders.detach.done')"
    :disabled="!isUnknown && !form.email.trim()"
    :fields="{ state: form, domain: 'consoleOrders.detach', errors: action.userErrors.value }"
    :errors="generalErrors(action.userErrors.value)"
    destructive
    :action="action"
    :submit="() => action.run({ orderId, email: isUnknown ? null : form.email.trim() })"
  >
    <TextField
      v-model="form.email"
      name="email"
      :label="$t('consoleOrders.detach.email')"
      :help="$t('consoleOrders.detach.emailHelp')"
      :disabled="isUnknown"
      inputmode="email"
      autocapitalize="off"
      autocomplete="off"
    />
    <UCheckbox v-if="wrongEmail" v-model="isUnknown" :label="$t('consoleOrders.detach.unknown')" />
  </FormDialog>
</template>
