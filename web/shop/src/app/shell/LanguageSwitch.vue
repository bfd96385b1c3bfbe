<script setup lang="ts">
import { computed } from 'vue'
import { LOCALES, useLocaleChoice } from '@/app/i18n'
import PlainButton from '@/ui/PlainButton.vue'

const { locale, choose } = useLocaleChoice()

/** Offers the other of the two languages, by its native name. */
const other = computed(() => LOCALES.find((candidate) => candidate !== locale.value) ?? 'en')
</script>

<template>
  <PlainButton
    variant="ghost"
    :lang="other"
    @click="choose(other)"
  >
    {{ $t(`app.languages.${other}`) }}
  </PlainButton>
</template>
