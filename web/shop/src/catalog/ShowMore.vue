<script setup lang="ts">
/** The button below a collapsed list. */
const isExpanded = defineModel<boolean>({ required: true })
</script>

<template>
  <button
    type="button"
    class="cursor-pointer py-1.5 text-sm font-medium text-primary underline underline-offset-4"
    :aria-expanded="isExpanded"
    @click="isExpanded = !isExpanded"
  >
    {{ $t(isExpanded ? 'catalog.list.showLess' : 'catalog.list.showMore') }}
  </button>
</template>
