<script setup lang="ts">
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import PageHead from '../parts/layout/PageHead.vue'
import NetPricesSetting from './NetPricesSetting.vue'
import TaxRateList from './TaxRateList.vue'
import VatSchemeSetting from './VatSchemeSetting.vue'
</script>

<template>
  <PageHead :title="$t('consoleTaxes.title')" :text="$t('consoleTaxes.lead')">
    <SecondaryButton to="/console/settings/checkout#business">
      {{ $t('consoleSettings.sections.business.title') }}
    </SecondaryButton>
  </PageHead>
  <VatSchemeSetting />
  <NetPricesSetting />
  <TaxRateList />
</template>
