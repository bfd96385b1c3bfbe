<script setup lang="ts">
import PageHead from '../parts/layout/PageHead.vue'
import NetPricesSetting from './NetPricesSetting.vue'
import TaxRateList from './TaxRateList.vue'
import VatSchemeSetting from './VatSchemeSetting.vue'
</script>

<template>
  <PageHead :title="$t('consoleTaxes.title')" :text="$t('consoleTaxes.lead')">
    <UButton to="/console/settings/checkout#business" color="neutral" variant="outline">
      {{ $t('consoleSettings.sections.business.title') }}
    </UButton>
  </PageHead>
  <VatSchemeSetting />
  <NetPricesSetting />
  <TaxRateList />
</template>
