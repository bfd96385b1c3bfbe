<script setup lang="ts">
import StuckTable from '../orders/StuckTable.vue'
import PageHead from '../parts/layout/PageHead.vue'
import MessageTabs from './MessageTabs.vue'
</script>

<template>
  <PageHead :title="$t('console.system')" :text="$t('consoleMessages.sagas.lead')" />
  <MessageTabs current="sagas" />
  <StuckTable links-to="console-order-technical" />
</template>
