<script setup lang="ts">
import LanguageSwitch from '@/app/shell/LanguageSwitch.vue'
import ThemeSwitch from '@/app/shell/ThemeSwitch.vue'
import QuietButton from './parts/buttons/QuietButton.vue'
</script>

<template>
  <div class="flex items-center gap-1">
    <!-- A full page load, because the cached menus and sections may have been edited. -->
    <QuietButton to="/" external icon="i-lucide-store" :aria-label="$t('console.toShop')" />
    <QuietButton
      v-if="$route.meta.help"
      :to="`/manual/${$route.meta.help.replace(/#|$/, '.html$&')}`"
      external
      target="_blank"
      icon="i-lucide-circle-help"
      :title="$t('console.help')"
      :aria-label="$t('console.help')"
    />
    <ThemeSwitch />
    <LanguageSwitch />
  </div>
</template>
