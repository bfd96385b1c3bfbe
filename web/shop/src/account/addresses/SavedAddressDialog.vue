<script setup lang="ts">
import { computed } from 'vue'
import AddressInputs from '@/checkout/address/AddressInputs.vue'
import { emptyAddress, toForm, toInput } from '@/checkout/address/address'
import { reachOf } from '@/checkout/shipping/destinations'
import { useAddressForm } from '@/checkout/address/useAddressForm'
import { generalErrors } from '@/graphql/errors'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import { SaveAddressMutation } from './documents'
import type { SavedAddress } from './useAddressBook'

/** Edits an entry of the address book, or adds one. */
const props = defineProps<{ entry?: SavedAddress }>()
const emit = defineEmits<{ tried: [] }>()
const open = defineModel<boolean>('open', { required: true })

const { run, pending, userErrors, fault } = useAction(SaveAddressMutation)
const form = useAddressForm('shipping', props.entry ? toForm(props.entry.address) : emptyAddress())
const everywhere = reachOf([], '')
/** The server's paths start with `address`. */
const errors = computed(() => userErrors.value.map((error) => ({ ...error, field: error.field?.slice(1) ?? null })))

async function save() {
  const payload = await run({ id: props.entry?.id, address: toInput(form.result()) })
  emit('tried')
  if (payload) open.value = false
}
</script>

<template>
  <UModal
    v-model:open="open"
    :title="$t(entry ? 'account.addresses.editTitle' : 'account.addresses.add')"
    :description="$t('account.addresses.editText')"
  >
    <template #body>
      <FieldForm :state="form.state" domain="checkout" :errors="errors" :rules="form.faults" @submit="save">
        <AddressInputs :address="form" :reach="everywhere" />
        <ActionErrors :errors="generalErrors(errors)" :fault="fault" domain="checkout" />
        <div class="flex flex-wrap justify-end gap-3">
          <UButton color="neutral" variant="outline" size="lg" @click="open = false">{{ $t('account.keep') }}</UButton>
          <UButton type="submit" size="lg" :loading="pending">{{ $t('account.save') }}</UButton>
        </div>
      </FieldForm>
    </template>
  </UModal>
</template>
