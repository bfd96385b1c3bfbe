<script setup lang="ts">
import { useLocalStorage } from '@vueuse/core'
import { computed, defineAsyncComponent } from 'vue'
import { RouterView, useRoute } from 'vue-router'
import { isWide } from '@/catalog/screen'
import { checkoutTexts } from '@/checkout/texts'
import TestBanner from '@/shop/TestBanner.vue'
import { useShop } from '@/shop/useShop'
import LaterPart from '@/ui/LaterPart.vue'
import { usePageTurn } from '@/ui/turns'
import { addBundle } from '../i18n'
import AnnouncementBar from './AnnouncementBar.vue'
import MainMenu from './MainMenu.vue'
import ShopFooter from './ShopFooter.vue'
import ShopHeader from './ShopHeader.vue'
import { useMenus } from './useMenus'

const { shop, testMode } = useShop()
const { main, footer, isFooterAutomatic } = useMenus()
const hasPage = usePageTurn()

const LinkedCode = defineAsyncComponent(() =>
  addBundle(checkoutTexts).then(() => import('@/checkout/codes/LinkedCode.vue')),
)
const route = useRoute()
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
    <AnnouncementBar v-if="shop.theme.announcement" :text="shop.theme.announcement" :url="shop.theme.announcementUrl" />
    <ShopHeader :menu="main" />
    <MainMenu v-if="isWide" :items="main" />
    <!-- Fills the screen, so that the footer stays out of view while the page loads. -->
    <main id="content" class="min-h-[calc(100dvh-11rem)] flex-1" tabindex="-1">
      <LinkedCode v-if="hadCode" v-model="linkedCode" />
      <RouterView v-if="hasPage" />
    </main>
    <LaterPart v-if="hasPage"><ShopFooter :menu="footer" :automatic="isFooterAutomatic" /></LaterPart>
  </div>
</template>
