<script setup lang="ts">
import PlainButton from '@/ui/PlainButton.vue'
</script>

<template>
  <div class="page py-24 sm:py-36">
    <h1 class="text-title font-semibold text-highlighted">{{ $t('app.notFound.title') }}</h1>
    <p class="mt-4 max-w-prose text-lg text-muted">{{ $t('app.notFound.text') }}</p>
    <PlainButton :to="{ name: 'home' }" size="lg" class="mt-8">{{ $t('app.notFound.home') }}</PlainButton>
  </div>
</template>
