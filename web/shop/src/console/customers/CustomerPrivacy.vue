<script setup lang="ts">
import type { CombinedError } from '@urql/core'
import { ref, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useSession } from '@/account/useSession'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { save } from '../parts/files/download'
import SectionHead from '../parts/layout/SectionHead.vue'
import { useReading } from '../parts/data/useReading'
import { CustomerDataQuery, EraseCustomerMutation } from './documents'
import type { Customer } from './useCustomers'

/** Handles a customer's request for a copy or the erasure of their data. */
const props = defineProps<{ customer: Customer }>()
const { t } = useI18n()
const router = useRouter()
const toast = useToast()
const { can } = useSession()
const read = useReading()
const erasure = useAction(EraseCustomerMutation)
const isErasing = ref(false)
const downloadFault = shallowRef<CombinedError>()

async function download() {
  downloadFault.value = undefined
  try {
    const { customerData } = await read(CustomerDataQuery, { id: props.customer.id })
    if (customerData) save(`${props.customer.email || props.customer.id}.json`, 'application/json', customerData)
    else toast.add({ title: t('console.errors.CUSTOMER_NOT_FOUND'), color: 'error' })
  } catch (error) {
    downloadFault.value = error as CombinedError
  }
}

async function erase() {
  if (!(await erasure.run({ id: props.customer.id }))) return
  toast.add({ title: t('consoleCustomers.erase.done'), icon: 'i-lucide-check' })
  await router.replace({ name: 'console-customers' })
}
</script>

<template>
  <section v-if="can('ORDERS_READ') || can('CUSTOMERS_WRITE')">
    <SectionHead :title="$t('consoleCustomers.data')" />
    <div class="flex flex-wrap gap-2">
      <SecondaryButton v-if="can('ORDERS_READ')" size="sm" loading-auto @click="download">
        {{ $t('consoleCustomers.download') }}
      </SecondaryButton>
      <UButton v-if="can('CUSTOMERS_WRITE')" color="error" variant="outline" size="sm" @click="isErasing = true">
        {{ $t('consoleCustomers.erase.action') }}
      </UButton>
    </div>
    <ActionErrors :errors="[]" :fault="downloadFault" domain="console" class="mt-3" />
    <FormDialog
      v-if="isErasing"
      :title="$t('consoleCustomers.erase.title', { name: customer.name ?? customer.email })"
      :text="$t('consoleCustomers.erase.text', { email: customer.email || customer.name })"
      :confirm="$t('consoleCustomers.erase.confirm')"
      destructive
      :action="erasure"
      :submit="erase"
      @close="isErasing = false"
    >
      <p class="text-sm">{{ $t('consoleCustomers.erase.stays') }}</p>
    </FormDialog>
  </section>
</template>
