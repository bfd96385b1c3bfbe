<script setup lang="ts">
import { reactive } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import TextField from '@/ui/TextField.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { CreateCustomerGroupMutation, UpdateCustomerGroupMutation } from './documents'
import type { CustomerGroup } from './useCustomerGroups'

/** Edits a customer group, or creates one. */
const props = defineProps<{ group: CustomerGroup | null }>()
const emit = defineEmits<{ saved: [id: string]; close: [] }>()
const { t } = useI18n()
const toast = useToast()
const creation = useAction(CreateCustomerGroupMutation)
const update = useAction(UpdateCustomerGroupMutation)
const { pending, userErrors, fault } = props.group ? update : creation

const form = reactive({ name: props.group?.name ?? '', showNetPrices: props.group?.showNetPrices ?? false })

async function confirm() {
  const input = { ...form, name: form.name.trim() }
  const payload = props.group ? await update.run({ id: props.group.id, ...input }) : await creation.run(input)
  if (!payload?.customerGroup) return
  toast.add({ title: t('consoleCustomerGroups.saved'), icon: 'i-lucide-check' })
  emit('saved', payload.customerGroup.id)
  emit('close')
}
</script>

<template>
  <FormDialog
    open
    :title="group ? $t('consoleCustomerGroups.editOf', { name: group.name }) : $t('consoleCustomerGroups.new')"
    :text="$t('consoleCustomerGroups.lead')"
    :confirm="$t('console.save')"
    :disabled="!form.name.trim()"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="confirm"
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
