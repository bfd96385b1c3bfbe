<script setup lang="ts">
/** The quantity that a new variant starts with. */
const quantity = defineModel<number>({ required: true })
</script>

<template>
  <UFormField name="stockQuantity" :label="$t('consoleProducts.stock.quantity')">
    <UInputNumber
      :model-value="quantity"
      :min="0"
      :max="1000000"
      class="w-full"
      @update:model-value="quantity = $event || 0"
    />
  </UFormField>
</template>
