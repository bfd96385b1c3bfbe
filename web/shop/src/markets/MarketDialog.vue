<script setup lang="ts">
import ModalPanel from '@/ui/ModalPanel.vue'
import MarketForm from './MarketForm.vue'
</script>

<template>
  <ModalPanel v-slot="{ close }" :title="$t('app.market.title')" side="right">
    <MarketForm @saved="close" />
  </ModalPanel>
</template>
