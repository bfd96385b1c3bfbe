<script setup lang="ts">
import { computed, ref, toRefs, watchEffect } from 'vue'
import { useSession } from '@/account/useSession'
import { isSameAddress, toForm } from '@/checkout/address/address'
import AddressInputs from '@/checkout/address/AddressInputs.vue'
import AddressLines from '@/checkout/address/AddressLines.vue'
import { reachOf } from '@/checkout/shipping/destinations'
import { useShop } from '@/shop/useShop'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import { useCustomers } from '../customers/useCustomers'
import type { Customer } from '../customers/useCustomers'
import FieldValueControl from '../fields/FieldValueControl.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import EmailLanguage from '../parts/forms/EmailLanguage.vue'
import SearchPicker from '../parts/forms/SearchPicker.vue'
import type { DraftFormState } from './useDraftForm'
import type { Preview } from './useDrafts'

/** A draft's customer and addresses. A known address shows as text until it is edited. */
const props = defineProps<{ editor: DraftFormState; preview: Preview }>()
const { form, shipping, billing, hasBilling, knownAddresses } = toRefs(props.editor)
const { can } = useSession()
const { shop } = useShop()
const vatCheck = computed(() => props.preview.prices?.vatIdCheck)
const search = ref('')
const customers = useCustomers(
  () => ({ first: 10, q: search.value }),
  () => !search.value,
)
const everywhere = reachOf([], '')

const isOnlyBilled = computed(() => props.preview.prices?.requiresShipping === false && !hasBilling.value)
const knownAt = computed(() =>
  knownAddresses.value.findIndex((address) => isSameAddress(toForm(address), shipping.value.values)),
)
const known = computed(() => knownAddresses.value[knownAt.value])
const addressOptions = computed(() =>
  knownAddresses.value.map(({ formatted }, at) => ({ value: String(at), text: formatted.join(', ') })),
)
const isEditing = ref(false)
watchEffect(() => (isEditing.value ||= shipping.value.faults().length > 0))

function chooseAddress(at: string) {
  const address = knownAddresses.value[Number(at)]
  if (address) shipping.value.values = toForm(address)
}

function pick(customer: Customer) {
  props.editor.chooseCustomer(customer)
  isEditing.value = false
}
</script>

<template>
  <section class="space-y-4">
    <SectionHead :title="$t('consoleCustomers.customer')" />
    <SearchPicker
      v-if="can('CUSTOMERS_READ')"
      v-slot="{ item }"
      v-model:search="search"
      name="customer"
      :label="$t('consoleDrafts.findCustomer')"
      :placeholder="$t('consoleCustomers.search')"
      :results="customers"
      @pick="pick"
    >
      <p class="font-medium text-highlighted">{{ item.name }}</p>
      <p class="text-toned">{{ [item.email, item.addresses[0]?.city].filter(Boolean).join(' · ') }}</p>
    </SearchPicker>
    <TextField
      v-model="form.email"
      name="email"
      :label="$t('consoleCustomers.email')"
      :help="form.email ? undefined : $t(form.customerId ? 'consoleDrafts.knownCaller' : 'consoleDrafts.newCaller')"
      optional
      inputmode="email"
      autocapitalize="off"
    />
    <EmailLanguage v-model="form.language" />
    <fieldset class="min-w-0 space-y-3">
      <legend class="pt-2 text-sm font-semibold text-highlighted">
        {{ $t(isOnlyBilled ? 'checkout.address.billing' : 'checkout.address.title') }}
      </legend>
      <SelectField
        v-if="addressOptions.length > 1"
        :model-value="String(knownAt)"
        :label="$t('consoleDrafts.knownAddresses')"
        :options="addressOptions"
        large
        @update:model-value="chooseAddress"
      />
      <div v-if="known && !isEditing" class="flex items-start justify-between gap-3 text-sm">
        <AddressLines :address="known" />
        <SecondaryButton size="sm" @click="isEditing = true">
          {{ $t('consoleCustomers.address.edit') }}
        </SecondaryButton>
      </div>
      <AddressInputs v-else :billed="isOnlyBilled" :address="shipping" :reach="everywhere" />
    </fieldset>
    <UCheckbox v-if="!isOnlyBilled" v-model="hasBilling" :label="$t('consoleDrafts.otherBilling')" />
    <fieldset v-if="hasBilling" class="min-w-0 space-y-3">
      <legend class="text-sm font-semibold text-highlighted">{{ $t('checkout.address.billing') }}</legend>
      <AddressInputs :address="billing" :reach="everywhere" />
    </fieldset>
    <TextField
      v-if="shop.reverseCharge || form.vatId"
      v-model="form.vatId"
      name="vatId"
      :label="$t('consoleDrafts.vatId')"
      :help="vatCheck?.name ?? undefined"
      optional
      maxlength="30"
    />
    <p v-if="vatCheck && !vatCheck.verified" role="status" class="text-sm text-warning">
      {{ $t('consoleDrafts.vatUnverified') }}
    </p>
    <FieldValueControl
      v-for="field in editor.fields"
      :key="field.key"
      v-model="form.values[field.key]"
      :field="field"
      :hint="$t('ui.optional')"
    />
    <UFormField name="note" :label="$t('consoleDrafts.note')" :hint="$t('ui.optional')">
      <UTextarea v-model="form.note" :rows="2" autoresize maxlength="1000" class="w-full" />
    </UFormField>
  </section>
</template>
