<script setup lang="ts">
import { useLocalStorage } from '@vueuse/core'
import { computed, defineAsyncComponent } from 'vue'
import { RouterView, useRoute } from 'vue-router'
import { isWide } from '@/catalog/screen'
import { checkoutTexts } from '@/checkout/texts'
import FooterLinks from '@/pages/FooterLinks.vue'
import TestBanner from '@/shop/TestBanner.vue'
import { useShop } from '@/shop/useShop'
import { addBundle } from '../i18n'
import AnnouncementBar from './AnnouncementBar.vue'
import MainMenu from './MainMenu.vue'
import ShopFooter from './ShopFooter.vue'
import ShopHeader from './ShopHeader.vue'
import { useMenus } from './useMenus'

const { shop, testMode } = useShop()
const { main, footer, isFooterAutomatic } = useMenus()

const LinkedCode = defineAsyncComponent(() =>
  addBundle(checkoutTexts).then(() => import('@/checkout/codes/LinkedCode.vue')),
)
const route = useRoute()
/** The checkout has only the logo, the cart and the legal links. */
const isCheckout = computed(() => route.name === 'checkout')
const linkedCode = useLocalStorage<string | null>('prost.discount', null, { writeDefaults: false })
const hadCode = computed<boolean>((had) => had || Boolean(linkedCode.value ?? route.query.discount))
</script>

<template>
  <div class="flex min-h-dvh flex-col">
    <a
      href="#content"
      class="sr-only z-50 rounded bg-default px-4 py-3 font-medium focus:not-sr-only focus:fixed focus:top-3 focus:left-3"
    >
      {{ $t('app.skip') }}
    </a>
    <aside v-if="testMode" :aria-label="$t('app.testMode.title')"><TestBanner /></aside>
    <AnnouncementBar
      v-if="shop.theme.announcement && !isCheckout"
      :text="shop.theme.announcement"
      :url="shop.theme.announcementUrl"
    />
    <ShopHeader :menu="main" :bare="isCheckout" />
    <MainMenu v-if="isWide && !isCheckout" :items="main" />
    <!-- Fills the screen, so that the footer stays out of view while the page loads. -->
    <main id="content" class="min-h-[calc(100dvh-11rem)] flex-1" tabindex="-1">
      <LinkedCode v-if="hadCode" v-model="linkedCode" />
      <RouterView />
    </main>
    <footer v-if="isCheckout" class="page py-10"><FooterLinks class="mx-auto max-w-xl lg:max-w-5xl" /></footer>
    <ShopFooter v-else :menu="footer" :automatic="isFooterAutomatic" />
  </div>
</template>
