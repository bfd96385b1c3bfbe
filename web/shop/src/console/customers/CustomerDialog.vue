<script setup lang="ts">
import { computed, reactive } from 'vue'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import TextField from '@/ui/TextField.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import TagsField from '../parts/forms/TagsField.vue'
import { useFields } from '../parts/forms/useFields'
import { changesOf, formOf } from './customerForm'
import { CreateCustomerMutation, UpdateCustomerMutation } from './documents'
import type { Customer } from './useCustomers'

/** Edits a customer, or creates one. A staff member's email address needs a password, so `EmailDialog` changes it. */
const props = defineProps<{ customer?: Customer; isStaff?: boolean }>()
const emit = defineEmits<{ saved: [id: string] }>()
const creation = useAction(CreateCustomerMutation)
const update = useAction(UpdateCustomerMutation)
const action = props.customer ? update : creation
const { userErrors } = action

const before = formOf(props.customer)
const form = reactive(formOf(props.customer))
const field = useFields(form, 'consoleCustomers')
const changes = computed(() => changesOf(before, form))

async function confirm() {
  const { customer } = props
  if (customer && Object.keys(changes.value).length === 0) return true
  const saved = await (customer
    ? update.run({ id: customer.id, ...changes.value })
    : creation.run({ email: '', ...changes.value }))
  if (saved?.customer) emit('saved', saved.customer.id)
  return saved?.customer
}
</script>

<template>
  <FormDialog
    :title="$t(customer ? 'consoleCustomers.edit' : 'consoleCustomers.add')"
    :text="$t(customer ? 'consoleCustomers.editText' : 'consoleCustomers.addText')"
    :confirm="$t('console.save')"
    :errors="userErrors.filter(({ code }) => code !== 'VALIDATION_FAILED')"
    :action="action"
    :submit="confirm"
  >
    <TextField v-bind="field('name')" maxlength="200" />
    <TextField v-if="!isStaff" v-bind="field('email')" inputmode="email" autocapitalize="off" />
    <p v-if="customer && changes.email" role="alert" class="text-sm text-warning">
      {{ $t('consoleCustomers.emailWarning') }}
    </p>
    <TextField v-bind="field('phone')" type="tel" maxlength="40" />
    <TagsField v-model="form.tags" />
    <UFormField :label="$t('consoleCustomers.note')">
      <UTextarea v-model="form.note" maxlength="5000" class="w-full" />
    </UFormField>
    <UCheckbox v-model="form.newsletterConsent" :label="$t('consoleCustomers.consent')" />
    <ActionErrors domain="consoleCustomers" :errors="userErrors.filter(({ code }) => code === 'VALIDATION_FAILED')" />
  </FormDialog>
</template>
