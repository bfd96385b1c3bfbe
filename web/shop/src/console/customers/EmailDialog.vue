<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import TextField from '@/ui/TextField.vue'
import ActionDialog from '../parts/ActionDialog.vue'
import { CorrectEmailMutation } from './documents'
import type { Customer } from './useCustomers'

/** Corrects an account's email address. For an admin or a staff member, it asks for the caller's password. */
const props = defineProps<{ customer: Customer & { permissions: readonly string[] } }>()
const emit = defineEmits<{ close: [] }>()
const { t } = useI18n()
const toast = useToast()
const { run, pending, userErrors, fault } = useAction(CorrectEmailMutation)

const email = ref(props.customer.email)
const password = ref('')
const needsPassword = computed(() => props.customer.role === 'ADMIN' || props.customer.permissions.length > 0)

async function confirm() {
  const proof = needsPassword.value ? { currentPassword: password.value } : {}
  if (!(await run({ id: props.customer.id, email: email.value, ...proof }))) return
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
    :disabled="!email.trim() || (needsPassword && !password)"
    :pending="pending"
    :errors="userErrors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="confirm"
  >
    <!-- Not type="email": browsers refuse pasted and international addresses that the server accepts. -->
    <TextField v-model="email" name="email" :label="$t('consoleCustomers.email')" inputmode="email" autocomplete="off" />
    <TextField
      v-if="needsPassword"
      v-model="password"
      name="currentPassword"
      :label="$t('consoleCustomers.correct.password')"
      type="password"
      autocomplete="current-password"
    />
  </ActionDialog>
</template>
