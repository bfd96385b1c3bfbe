<script setup lang="ts">
import SectionHead from '../parts/layout/SectionHead.vue'
</script>

<template>
  <section class="rounded-md border border-default p-4">
    <SectionHead :title="$t('consoleMove.question')" />
    <p class="mb-3 text-sm text-muted">{{ $t('consoleMove.lead') }}</p>
    <div class="flex flex-wrap gap-2">
      <UButton
        v-for="from in ['Shopify', 'WooCommerce']"
        :key="from"
        :to="{ name: 'console-move', query: { from } }"
        color="neutral"
        variant="outline"
      >
        {{ $t('consoleMove.from', { source: from }) }}
      </UButton>
      <UButton :to="{ name: 'console-import' }" color="neutral" variant="ghost">{{ $t('consoleMove.other') }}</UButton>
    </div>
  </section>
</template>
