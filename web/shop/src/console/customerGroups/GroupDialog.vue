<script setup lang="ts">
import { reactive } from 'vue'
import { useAction } from '@/graphql/useAction'
import TextField from '@/ui/TextField.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { CreateCustomerGroupMutation, UpdateCustomerGroupMutation } from './documents'
import type { CustomerGroup } from './useCustomerGroups'

/** Edits a customer group, or creates one. */
const props = defineProps<{ group: CustomerGroup | null }>()
const emit = defineEmits<{ saved: [id: string] }>()
const creation = useAction(CreateCustomerGroupMutation)
const update = useAction(UpdateCustomerGroupMutation)

const form = reactive({ name: props.group?.name ?? '', showNetPrices: props.group?.showNetPrices ?? false })

async function confirm() {
  const input = { ...form, name: form.name.trim() }
  const payload = props.group ? await update.run({ id: props.group.id, ...input }) : await creation.run(input)
  if (payload?.customerGroup) emit('saved', payload.customerGroup.id)
  return payload?.customerGroup
}
</script>

<template>
  <FormDialog
    :title="group ? $t('consoleCustomerGroups.editOf', { name: group.name }) : $t('consoleCustomerGroups.new')"
    :text="$t('consoleCustomerGroups.lead')"
    :confirm="$t('console.save')"
    :success="$t('consoleCustomerGroups.saved')"
    :disabled="!form.name.trim()"
    :action="group ? update : creation"
    :submit="confirm"
  >
    <TextField
      v-model="form.name"
      name="groupName"
      :label="$t('consoleCustomerGroups.name')"
      maxlength="100"
      autocomplete="off"
    />
    <UCheckbox
      v-model="form.showNetPrices"
      :label="$t('consoleCustomerGroups.showNetPrices')"
      :description="$t('consoleCustomerGroups.showNetPricesHelp')"
    />
  </FormDialog>
</template>
