<script setup lang="ts">
import LanguageSwitch from '@/app/shell/LanguageSwitch.vue'
import ThemeSwitch from '@/app/shell/ThemeSwitch.vue'
</script>

<template>
  <div class="flex items-center gap-1">
    <!-- A full page load, because the cached menus and sections may have been edited. -->
    <UButton
      to="/"
      external
      color="neutral"
      variant="ghost"
      icon="i-lucide-store"
      :aria-label="$t('console.toShop')"
    />
    <ThemeSwitch />
    <LanguageSwitch />
  </div>
</template>
