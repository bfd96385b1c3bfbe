<script setup lang="ts">
import { useTheme } from '@/app/theme/useTheme'
import PlainButton from '@/ui/PlainButton.vue'

const { choice, isDark } = useTheme()
</script>

<template>
  <PlainButton
    variant="ghost"
    :icon="isDark ? 'i-lucide-sun' : 'i-lucide-moon'"
    :aria-label="isDark ? $t('app.toLight') : $t('app.toDark')"
    @click="choice = isDark ? 'light' : 'dark'"
  />
</template>
