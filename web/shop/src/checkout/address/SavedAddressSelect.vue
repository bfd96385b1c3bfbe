<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { SavedAddress } from '@/account/addresses/useAddressBook'
import SelectField from '@/ui/SelectField.vue'
import { emptyAddress, isSameAddress, toForm } from './address'
import type { AddressFormState } from './useAddressForm'

/** Fills an address form from the address book. Editing the fields makes it a new address. */
const props = defineProps<{ address: AddressFormState; saved: readonly SavedAddress[] }>()
const { t } = useI18n()

const options = computed(() => [
  ...props.saved.map(({ id, address }) => ({ value: id, text: address.formatted.join(', ') })),
  { value: '', text: t('checkout.address.new') },
])
const chosen = computed({
  get: () => props.saved.find(({ address }) => isSameAddress(toForm(address), props.address.result()))?.id ?? '',
  set(id) {
    const { values } = props.address
    const entry = props.saved.find((one) => one.id === id)
    Object.assign(values, entry ? toForm(entry.address) : emptyAddress({ countries: [values.countryCode] }))
  },
})
</script>

<template>
  <SelectField v-model="chosen" :label="$t('checkout.address.saved')" :options="options" large />
</template>
