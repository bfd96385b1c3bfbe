<script setup lang="ts">
import { computed, defineAsyncComponent, provide, ref, watch } from 'vue'
import { ConfigProvider } from 'reka-ui'
import { RouterView } from 'vue-router'
import { useI18n } from 'vue-i18n'
import { localeContextInjectionKey } from '@nuxt/ui/composables/useLocale'
import { useToast } from '@nuxt/ui/composables/useToast'
import en from '@nuxt/ui/runtime/locale/en.js'

// Replaces Nuxt UI's UApp with the parts that are used here. The toaster loads with the first toast.
const AppOverlays = defineAsyncComponent(() => import('./AppOverlays.vue'))

const { locale, t } = useI18n()
// Translates only the components in use: each of Nuxt UI's own locales would add 1 kB to the first visit.
const uiLocale = computed(() => {
  const closable = { close: t('ui.close') }
  const inputNumber = { increment: t('ui.more'), decrement: t('ui.fewer') }
  const messages = {
    ...en.messages,
    modal: closable,
    slideover: closable,
    toast: closable,
    inputNumber,
    table: { noData: t('ui.noData') },
  }
  return { ...en, code: locale.value, messages }
})
provide(localeContextInjectionKey, uiLocale)

const { toasts } = useToast()
const hasOverlays = ref(false)
watch(
  () => toasts.value.length > 0,
  (some) => (hasOverlays.value ||= some),
)
</script>

<template>
  <ConfigProvider :locale="uiLocale.code" :dir="uiLocale.dir">
    <RouterView />
    <AppOverlays v-if="hasOverlays" />
  </ConfigProvider>
</template>
