<script setup lang="ts">
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
</script>

<template>
  <section class="rounded-md border border-default p-4">
    <SectionHead :title="$t('consoleMove.question')" />
    <p class="mb-3 text-sm text-muted">{{ $t('consoleMove.lead') }}</p>
    <div class="flex flex-wrap gap-2">
      <SecondaryButton
        v-for="from in ['Shopify', 'WooCommerce']"
        :key="from"
        :to="{ name: 'console-move', query: { from } }"
      >
        {{ $t('consoleMove.from', { source: from }) }}
      </SecondaryButton>
      <QuietButton :to="{ name: 'console-import' }">{{ $t('consoleMove.other') }}</QuietButton>
    </div>
  </section>
</template>
