<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useShop } from '@/shop/useShop'
import SelectField from '@/ui/SelectField.vue'

/** The language of a customer's emails, empty for the default. Renders nothing in a shop with one language. */
const language = defineModel<string>({ required: true })

const { t, locale } = useI18n()
const { shop } = useShop()

const languages = computed(() => {
  const names = new Intl.DisplayNames(locale.value, { type: 'language' })
  const offered = shop.value.languages.map((value) => ({ value, text: names.of(value) ?? value }))
  return [{ value: '', text: t('consoleDrafts.defaultLanguage') }, ...offered]
})
</script>

<template>
  <SelectField
    v-if="shop.languages.length > 1"
    v-model="language"
    :label="$t('consoleDrafts.language')"
    :options="languages"
    large
  />
</template>
