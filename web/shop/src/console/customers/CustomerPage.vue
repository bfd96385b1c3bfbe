<script setup lang="ts">
import { computed, ref } from 'vue'
import { RouterLink, useRouter } from 'vue-router'
import { useSession } from '@/account/useSession'
import { usePageTitle } from '@/app/usePageTitle'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useFormat } from '@/ui/useFormat'
import AppPanels from '../apps/AppPanels.vue'
import AccountGroup from '../customerGroups/AccountGroup.vue'
import MetadataSection from '../metadata/MetadataSection.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import DetailList from '../parts/layout/DetailList.vue'
import PageHead from '../parts/layout/PageHead.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import TimeText from '../parts/time/TimeText.vue'
import CustomerAccount from './CustomerAccount.vue'
import CustomerAddresses from './CustomerAddresses.vue'
import CustomerDialog from './CustomerDialog.vue'
import CustomerOrders from './CustomerOrders.vue'
import CustomerPrivacy from './CustomerPrivacy.vue'
import ErasureNotice from './ErasureNotice.vue'
import { lastOrderAt } from './lastOrder'
import SpentText from './SpentText.vue'
import { useCustomerWithAccount } from './useCustomers'

const props = defineProps<{ id: string }>()

const router = useRouter()
const { can } = useSession()
const { date, number, formatDate } = useFormat()
const { customer, account, error, fetching, refresh } = useCustomerWithAccount(() => props.id)
const name = computed(() => customer.value?.name ?? customer.value?.email ?? account.value?.email)
const phone = computed(() => customer.value?.phone ?? customer.value?.addresses.find((address) => address.phone)?.phone)
const lastOrder = computed(() => customer.value && lastOrderAt(customer.value))
usePageTitle(() => name.value)

const isEditing = ref(false)
/** A new email address may merge the customer into a record with another id. */
const show = (id: string) =>
  id === props.id ? refresh() : router.replace({ name: 'console-customer', params: { id } })
</script>

<template>
  <PageHead
    :title="name || $t('consoleCustomers.customer')"
    :up="{ to: { name: 'console-customers' }, text: $t('console.customers') }"
  >
    <SecondaryButton v-if="customer && can('CUSTOMERS_WRITE')" icon="i-lucide-pencil" @click="isEditing = true">
      {{ $t('consoleCustomers.edit') }}
    </SecondaryButton>
    <UButton
      v-if="customer && can('ORDERS_WRITE')"
      :to="{ name: 'console-draft-new', query: { customer: customer.id } }"
      icon="i-lucide-plus"
    >
      {{ $t('consoleDrafts.create') }}
    </UButton>
  </PageHead>
  <FaultNotice v-if="error" :fault="error" class="mb-8" @retry="refresh" />
  <div v-if="customer" class="space-y-8">
    <ErasureNotice
      v-if="customer.erasureRequestedAt"
      :requested-at="customer.erasureRequestedAt"
      :delays="customer.erasureDelays"
    />
    <dl
      class="grid grid-cols-2 gap-4 border-y border-default py-4 md:grid-cols-4 [&_dd]:text-lg [&_dd]:font-semibold [&_dt]:text-sm [&_dt]:text-muted"
    >
      <div>
        <dt>{{ $t('consoleCustomers.spentNet') }}</dt>
        <dd><SpentText :sums="customer.totalSpent" /></dd>
      </div>
      <div>
        <dt>{{ $t('consoleCustomers.paidOrders') }}</dt>
        <dd>{{ number(customer.orderCount) }}</dd>
      </div>
      <div>
        <dt>{{ $t('consoleCustomers.lastOrder') }}</dt>
        <dd v-if="lastOrder"><TimeText :at="lastOrder" /></dd>
        <dd v-else>{{ $t('console.none') }}</dd>
      </div>
      <div>
        <dt>{{ $t('consoleCustomers.since') }}</dt>
        <dd>{{ formatDate(customer.createdAt, { dateStyle: 'medium' }) }}</dd>
      </div>
    </dl>
    <div class="grid grid-cols-1 gap-x-10 gap-y-8 xl:grid-cols-[minmax(0,1fr)_18rem]">
      <div class="space-y-8 empty:hidden">
        <section v-if="customer.note">
          <SectionHead :title="$t('consoleCustomers.note')" />
          <p class="max-w-prose text-sm wrap-anywhere whitespace-pre-line">{{ customer.note }}</p>
        </section>
        <CustomerOrders
          v-if="can('ORDERS_READ')"
          :id="customer.id"
          :key="customer.email"
          :has-imported="Boolean(customer.lastImportedOrder)"
        />
      </div>
      <div class="space-y-8">
        <section>
          <SectionHead :title="$t('consoleCustomers.contact')" />
          <p class="mb-3 text-sm wrap-anywhere text-primary *:block *:py-0.5 *:hover:underline">
            <a v-if="customer.email" :href="`mailto:${encodeURIComponent(customer.email).replace('%40', '@')}`">
              {{ customer.email }}
            </a>
            <a v-if="phone" :href="`tel:${phone}`">{{ phone }}</a>
          </p>
          <DetailList class="wrap-anywhere">
            <dt>{{ $t('consoleCustomers.filters.newsletter.label') }}</dt>
            <dd v-if="customer.newsletterConsentAt">
              {{ $t('consoleCustomers.agreed', { at: date(customer.newsletterConsentAt) }) }}
            </dd>
            <dd v-else>{{ $t('consoleCustomers.filters.newsletter.no') }}</dd>
            <dt>{{ $t('console.tags.label') }}</dt>
            <dd v-if="customer.tags.length === 0">{{ $t('console.none') }}</dd>
            <dd v-else class="flex flex-wrap gap-1">
              <RouterLink
                v-for="tag in customer.tags"
                :key="tag"
                :to="{ name: 'console-customers', query: { tag } }"
                class="rounded bg-elevated px-2 py-0.5"
              >
                {{ tag }}
              </RouterLink>
            </dd>
          </DetailList>
        </section>
        <AppPanels place="CUSTOMER" :object-id="customer.id" @ran="refresh" />
        <AccountGroup :account-id="account?.isGuest ? undefined : account?.id" />
        <CustomerAddresses :customer="customer" />
        <CustomerAccount v-if="account" :account="account" :record-id="customer.id" @email-changed="show(account.id)" />
        <MetadataSection v-else :id="customer.id" owner="record" />
        <CustomerPrivacy :customer="customer" />
      </div>
    </div>
    <CustomerDialog
      v-if="isEditing"
      :customer="customer"
      :is-staff="Boolean(account?.permissions.length)"
      @saved="show"
      @close="isEditing = false"
    />
  </div>
  <USkeleton v-else-if="fetching" class="h-64 w-full" />
  <div v-else-if="account" class="max-w-md space-y-8"><CustomerAccount :account="account" /></div>
  <p v-else-if="!error" class="border-t border-default py-10 text-muted">
    {{ $t('console.errors.CUSTOMER_NOT_FOUND') }}
  </p>
</template>
