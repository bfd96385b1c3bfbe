<script setup lang="ts">
import { defineAsyncComponent, ref, shallowRef, useTemplateRef } from 'vue'
import AddressLines from '@/checkout/address/AddressLines.vue'
import { toForm, toInput } from '@/checkout/address/address'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useAddressBook } from './useAddressBook'
import type { SavedAddress } from './useAddressBook'

const SavedAddressDialog = defineAsyncComponent(() => import('./SavedAddressDialog.vue'))

const { addresses, isFull, error, refresh, saving, removal } = useAddressBook()
const root = useTemplateRef('root')
const isEditing = ref(false)
const edited = shallowRef<SavedAddress>()
const removed = shallowRef<SavedAddress>()

function edit(entry?: SavedAddress) {
  edited.value = entry
  isEditing.value = true
}

/** The pressed button disappears, so the list takes the focus. */
async function showChange() {
  await refresh()
  root.value?.focus({ preventScroll: true })
}

async function remove(entry: SavedAddress) {
  if (await removal.run({ id: entry.id })) removed.value = entry
  await showChange()
}

async function save({ id, address, isDefault }: Omit<SavedAddress, 'id'> & { id?: string }) {
  if (await saving.run({ id, address: toInput(toForm(address)), isDefault })) removed.value = undefined
  await showChange()
}
</script>

<template>
  <div ref="root" tabindex="-1" class="outline-none">
    <FaultNotice v-if="error" :fault="error" @retry="refresh" />
    <USkeleton v-else-if="!addresses" class="h-9 w-full" aria-hidden="true" />
    <template v-else>
      <ul v-if="addresses.length > 0" :aria-label="$t('account.addresses.title')">
        <li v-for="entry in addresses" :key="entry.id" class="mb-5 border-b border-default pb-5">
          <p v-if="entry.isDefault" class="mb-1 text-sm font-medium text-primary">
            {{ $t('account.addresses.default') }}
          </p>
          <AddressLines :id="entry.id" :address="entry.address" />
          <div role="group" :aria-labelledby="entry.id" class="mt-3 flex flex-wrap gap-2">
            <UButton color="neutral" variant="outline" @click="edit(entry)">{{ $t('account.addresses.edit') }}</UButton>
            <UButton color="neutral" variant="outline" @click="remove(entry)">{{ $t('cart.remove') }}</UButton>
            <UButton
              v-if="!entry.isDefault"
              color="neutral"
              variant="outline"
              @click="save({ ...entry, isDefault: true })"
            >
              {{ $t('account.addresses.makeDefault') }}
            </UButton>
          </div>
        </li>
      </ul>
      <div role="status">
        <p v-if="removed" class="mb-5 text-sm text-muted">
          {{ $t('account.addresses.removed') }}
          <UButton variant="link" class="underline" @click="save({ ...removed, id: undefined })">
            {{ $t('account.addresses.undo') }}
          </UButton>
        </p>
      </div>
      <ActionErrors
        :errors="[...saving.userErrors.value, ...removal.userErrors.value]"
        :fault="saving.fault.value ?? removal.fault.value"
        domain="checkout"
        class="mb-5"
      />
      <p v-if="isFull" class="text-sm text-muted">{{ $t('checkout.errors.TOO_MANY_ADDRESSES') }}</p>
      <UButton v-else color="neutral" variant="outline" size="lg" icon="i-lucide-plus" @click="edit()">
        {{ $t('account.addresses.add') }}
      </UButton>
    </template>
    <SavedAddressDialog v-if="isEditing" v-model:open="isEditing" :entry="edited" @tried="refresh" />
  </div>
</template>
