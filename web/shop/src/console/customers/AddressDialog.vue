<script setup lang="ts">
import type { CombinedError } from '@urql/core'
import { computed, ref } from 'vue'
import { emptyAddress, toForm, toInput } from '@/checkout/address/address'
import type { AddressForm } from '@/checkout/address/address'
import AddressInputs from '@/checkout/address/AddressInputs.vue'
import { reachOf } from '@/checkout/shipping/destinations'
import { useAddressForm } from '@/checkout/address/useAddressForm'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { CHANGED_ELSEWHERE, splitErrors } from '../parts/forms/problems'
import { useReading } from '../parts/data/useReading'
import { CustomerQuery, UpdateCustomerMutation } from './documents'
import type { CustomerDetails } from './useCustomers'

/** Edits or removes the saved address at an index. An index after the last one adds an address. */
const props = defineProps<{ customer: CustomerDetails; at: number }>()
const emit = defineEmits<{ close: [] }>()
const read = useReading()
const action = useAction(UpdateCustomerMutation)

const saved = props.customer.savedAddresses.map(toForm)
const opened = JSON.stringify(saved)
const others = saved.filter((_, at) => at !== props.at)
const form = useAddressForm('shipping', saved[props.at] ?? { ...emptyAddress(), fullName: props.customer.name ?? '' })
const movesFirst = ref(false)
const everywhere = reachOf([], '')
const errors = computed(() => splitErrors(action.userErrors.value, Object.keys(form.values)))

async function store(addresses: AddressForm[]) {
  const { id } = props.customer
  try {
    // The mutation replaces the whole list.
    const { customer } = await read(CustomerQuery, { id })
    if (customer && JSON.stringify(customer.savedAddresses.map(toForm)) !== opened)
      action.userErrors.value = [CHANGED_ELSEWHERE]
    else if (await action.run({ id, addresses: addresses.map(toInput) })) emit('close')
  } catch (error) {
    action.fault.value = error as CombinedError
  }
}

function save() {
  const at = movesFirst.value ? 0 : props.at
  return store([...others.slice(0, at), form.result(), ...others.slice(at)])
}
</script>

<template>
  <FormDialog
    :title="$t(saved[at] ? 'consoleCustomers.address.edit' : 'consoleCustomers.address.add')"
    :text="$t('consoleCustomers.address.text')"
    :confirm="$t('console.save')"
    width="lg"
    :fields="{ state: form.state, domain: 'checkout', errors: errors.atFields, rules: form.faults }"
    :errors="errors.general"
    :action="action"
    :submit="save"
    @close="emit('close')"
  >
    <AddressInputs :address="form" :reach="everywhere" />
    <UCheckbox v-if="at > 0" v-model="movesFirst" :label="$t('consoleCustomers.address.prefer')" />
    <template #aside>
      <UButton v-if="saved[at]" color="error" variant="ghost" class="mr-auto" @click="store(others)">
        {{ $t('consoleCustomers.address.remove') }}
      </UButton>
    </template>
  </FormDialog>
</template>
