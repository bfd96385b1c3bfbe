<script setup lang="ts">
import TimeZoneForm from './TimeZoneForm.vue'
</script>

<template>
  <section class="flex flex-wrap items-center justify-between gap-x-6 gap-y-3 rounded-md border border-default p-4">
    <div>
      <h2 class="font-semibold text-highlighted">{{ $t('consoleSetup.card.timeZone') }}</h2>
      <p class="mt-1 text-sm text-muted">{{ $t('consoleSetup.steps.TIME_ZONE.text') }}</p>
    </div>
    <TimeZoneForm />
  </section>
</template>
