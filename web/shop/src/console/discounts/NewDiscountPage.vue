<script setup lang="ts">
import PageHead from '../parts/layout/PageHead.vue'
import DiscountEditor from './DiscountEditor.vue'
</script>

<template>
  <PageHead
    :title="$t('consoleDiscounts.new')"
    :up="{ to: { name: 'console-discounts' }, text: $t('consoleDiscounts.title') }"
  />
  <DiscountEditor />
</template>
