<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSession } from '@/account/useSession'
import FilterTabs from '../parts/lists/FilterTabs.vue'
import PageHead from '../parts/layout/PageHead.vue'
import { useFilters } from '../parts/lists/useFilters'
import NetPricesSetting from './NetPricesSetting.vue'
import TaxRateList from './TaxRateList.vue'
import TaxReport from './TaxReport.vue'
import VatSchemeSetting from './VatSchemeSetting.vue'

const { can } = useSession()
const { t } = useI18n()
const { filters, withChanges } = useFilters('tab')
const tab = computed(() => (filters.value.tab === 'report' && can('ORDERS_READ') ? 'report' : ''))
const tabs = computed(() => [
  { value: '', text: t('consoleTaxes.rates'), to: withChanges({ tab: '' }) },
  { value: 'report', text: t('consoleTaxes.report.title'), to: withChanges({ tab: 'report' }) },
])
</script>

<template>
  <PageHead :title="$t('consoleTaxes.title')" :text="$t('consoleTaxes.lead')" />
  <FilterTabs v-if="can('ORDERS_READ')" :tabs="tabs" :current="tab" :label="$t('consoleTaxes.title')" class="mb-5" />
  <TaxReport v-if="tab === 'report'" />
  <template v-else>
    <VatSchemeSetting />
    <NetPricesSetting />
    <TaxRateList />
  </template>
</template>
