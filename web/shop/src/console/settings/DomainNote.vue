<script setup lang="ts">
const { host } = location
</script>

<template>
  <p class="text-sm wrap-anywhere">
    {{ $t('consoleSettings.domain.text', { host }) }}
    <a href="/manual/operators/deploy.html#one-server-with-https" target="_blank" class="text-primary underline">
      {{ $t('consoleSettings.domain.link') }}
    </a>
  </p>
</template>
