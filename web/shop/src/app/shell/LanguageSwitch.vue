<script setup lang="ts">
import { computed } from 'vue'
import { LOCALES, useLocaleChoice } from '@/app/i18n'

const { locale, choose } = useLocaleChoice()

/** Offers the other of the two languages, by its native name. */
const other = computed(() => LOCALES.find((candidate) => candidate !== locale.value) ?? 'en')
</script>

<template>
  <UButton
    color="neutral"
    variant="ghost"
    :lang="other"
    @click="choose(other)"
  >
    {{ $t(`app.languages.${other}`) }}
  </UButton>
</template>
