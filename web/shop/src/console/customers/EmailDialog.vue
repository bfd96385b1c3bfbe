<script setup lang="ts">
import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import TextField from '@/ui/TextField.vue'
import ActionDialog from '../parts/ActionDialog.vue'
import { CorrectEmailMutation } from './documents'
import type { Customer } from './useCustomers'

/** Corrects a customer's email address. */
const props = defineProps<{ customer: Customer }>()
const emit = defineEmits<{ close: [] }>()
const { t } = useI18n()
const toast = useToast()
const { run, pending, userErrors, fault } = useAction(CorrectEmailMutation)

const email = ref(props.customer.email)

async function confirm() {
  if (!(await run({ id: props.customer.id, email: email.value }))) return
  toast.add({ title: t('consoleCustomers.correct.done'), icon: 'i-lucide-check' })
  emit('close')
}
</script>

<template>
  <ActionDialog
    open
    :title="$t('consoleCustomers.correct.action')"
    :text="$t('consoleCustomers.correct.text')"
    :confirm="$t('consoleCustomers.correct.save')"
    :disabled="!email.trim()"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="confirm"
  >
    <!-- Not type="email": browsers refuse pasted and international addresses that the server accepts. -->
    <TextField v-model="email" name="email" :label="$t('consoleCustomers.email')" inputmode="email" autocomplete="off" />
  </ActionDialog>
</template>
