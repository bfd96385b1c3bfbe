<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRoute } from 'vue-router'
import { CONSOLE_LOCALES, languageName, speak } from '@/app/i18n'
import { CHOICE_KEY, servedLocales, translatedLocales, urlLocale } from '@/app/i18n/preferred'
import { isShopping } from '@/graphql/shopperHeaders'
import { useShop } from '@/shop/useShop'
import PlainButton from '@/ui/PlainButton.vue'
import SelectField from '@/ui/SelectField.vue'

/** Offers languages by their native names: a button for the other of two, and otherwise a list. */
const { locale } = useI18n()
const { shop } = useShop()
const route = useRoute()

const options = computed(() => {
  const offered = new Set([...(isShopping.value ? shop.value.languages : CONSOLE_LOCALES), locale.value])
  return [...offered].map((value) => ({ value, lang: value, text: languageName(value) }))
})
const other = computed(() => options.value.find(({ value }) => value !== locale.value))

async function choose(language: string) {
  localStorage.setItem(CHOICE_KEY, language)
  const hasSameContent = !urlLocale && servedLocales.includes(language) && !translatedLocales.includes(language)
  if (hasSameContent || !isShopping.value) return speak(language)
  location.assign(location.origin + (language === shop.value.languages[0] ? '' : `/${language}`) + route.fullPath)
}
</script>

<template>
  <SelectField
    v-if="options.length > 2"
    :model-value="locale"
    :label="$t('app.language')"
    :options="options"
    label-hidden
    class="shrink-0"
    @update:model-value="choose"
  />
  <PlainButton v-else-if="other" variant="ghost" :lang="other.value" @click="choose(other.value)">
    {{ other.text }}
  </PlainButton>
</template>
