<script setup lang="ts">
import FaultNotice from '@/ui/FaultNotice.vue'
import { useCustomer } from '../customers/useCustomers'
import PageHead from '../parts/layout/PageHead.vue'
import { useFilters } from '../parts/lists/useFilters'
import DraftEditor from './DraftEditor.vue'

const customerId = useFilters('customer').filters.value.customer
const { customer, error, fetching, refresh } = useCustomer(() => customerId)
</script>

<template>
  <PageHead
    :title="$t('consoleDrafts.create')"
    :up="{ to: { name: 'console-drafts' }, text: $t('consoleDrafts.title') }"
  />
  <FaultNotice v-if="error && !customer" :fault="error" @retry="refresh" />
  <USkeleton v-else-if="fetching && !customer" class="h-64 w-full" />
  <DraftEditor v-else :customer="customer" />
</template>
