<script setup lang="ts">
import { computed, ref } from 'vue'
import { useSession } from '@/account/useSession'
import { isSameAddress, toForm } from '@/checkout/address/address'
import AddressLines from '@/checkout/address/AddressLines.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import AddressDialog from './AddressDialog.vue'
import type { CustomerDetails } from './useCustomers'

const props = defineProps<{ customer: CustomerDetails }>()

const MAX_SAVED = 20

const { can } = useSession()
const saved = computed(() => props.customer.savedAddresses)
const ofOrders = computed(() =>
  props.customer.addresses.filter((one) => !saved.value.some((other) => isSameAddress(toForm(one), toForm(other)))),
)
const editing = ref<number | null>(null)
</script>

<template>
  <section class="text-sm">
    <SectionHead :title="$t('consoleCustomers.address.title')" class="text-base" />
    <p v-if="customer.addresses.length === 0" class="mb-3 text-muted">{{ $t('console.none') }}</p>
    <div v-for="(address, at) in [...saved, ...ofOrders]" :key="at" class="mb-3">
      <AddressLines :address="address" />
      <p v-if="at >= saved.length" class="text-muted">{{ $t('consoleCustomers.address.ofOrder') }}</p>
      <UButton v-else-if="can('CUSTOMERS_WRITE')" variant="link" class="px-0" @click="editing = at">
        {{ $t('consoleCustomers.address.edit') }}
      </UButton>
    </div>
    <SecondaryButton
      v-if="can('CUSTOMERS_WRITE') && saved.length < MAX_SAVED"
      size="sm"
      @click="editing = saved.length"
    >
      {{ $t('consoleCustomers.address.add') }}
    </SecondaryButton>
    <AddressDialog v-if="editing !== null" :customer="customer" :at="editing" @close="editing = null" />
  </section>
</template>
