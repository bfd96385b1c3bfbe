<script setup lang="ts">
import PageHead from '../parts/layout/PageHead.vue'
import ProductEditor from './ProductEditor.vue'
</script>

<template>
  <PageHead
    :title="$t('consoleProducts.new')"
    :up="{ to: { name: 'console-products' }, text: $t('console.products') }"
  />
  <ProductEditor scope="simple" />
</template>
