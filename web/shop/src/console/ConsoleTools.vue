<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useLogin } from '@/account/useLogin'
import LanguageSwitch from '@/app/shell/LanguageSwitch.vue'
import ThemeSwitch from '@/app/shell/ThemeSwitch.vue'
import QuietButton from './parts/buttons/QuietButton.vue'

const { t } = useI18n()
const toast = useToast()
const { logOut } = useLogin()

/** The router then leads to the login. */
async function leave() {
  if (!(await logOut())) toast.add({ title: t('app.menu.logoutFailed'), color: 'error' })
}
</script>

<template>
  <div class="flex flex-wrap items-center gap-1">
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
    <QuietButton icon="i-lucide-log-out" class="max-lg:ml-auto lg:w-full" @click="leave">
      {{ $t('app.menu.logout') }}
    </QuietButton>
  </div>
</template>
