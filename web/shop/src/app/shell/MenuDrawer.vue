<script setup lang="ts">
import { ref } from 'vue'
import MarketForm from '@/markets/MarketForm.vue'
import { markets } from '@/shop/market'
import { useShop } from '@/shop/useShop'
import ModalPanel from '@/ui/ModalPanel.vue'
import PlainButton from '@/ui/PlainButton.vue'
import SiteLink from '@/ui/SiteLink.vue'
import LanguageSwitch from './LanguageSwitch.vue'
import ThemeSwitch from './ThemeSwitch.vue'
import type { MenuItem } from './useMenus'

defineProps<{ items: readonly MenuItem[] }>()
const { shop } = useShop()
const expanded = ref<number>()

const LINK =
  'block px-5 py-3 wrap-anywhere -outline-offset-2 aria-[current]:text-primary aria-[current]:underline underline-offset-4'
</script>

<template>
  <ModalPanel :title="$t('app.openMenu')" side="left">
    <template #default="{ close }">
      <ul class="py-3">
        <li v-for="(item, index) in items" :key="index">
          <div class="flex items-center pr-2 text-lg font-medium text-highlighted">
            <SiteLink :url="item.url" :lang="item.lang" :class="LINK" class="grow" @click="close">
              {{ item.title }}
            </SiteLink>
            <PlainButton
              v-if="item.items.length > 0"
              variant="ghost"
              size="xl"
              :icon="expanded === index ? 'i-lucide-minus' : 'i-lucide-plus'"
              :aria-label="item.title"
              :aria-expanded="expanded === index"
              @click="expanded = expanded === index ? undefined : index"
            />
          </div>
          <ul v-if="expanded === index" class="bg-muted pl-4 text-toned">
            <li v-for="({ title, url, lang }, position) in item.items" :key="position">
              <SiteLink :url="url" :lang="lang" :class="LINK" @click="close">{{ title }}</SiteLink>
            </li>
          </ul>
        </li>
      </ul>
      <MarketForm v-if="markets.length > 0" class="border-t border-default" @saved="close" />
    </template>
    <template #footer>
      <LanguageSwitch v-if="shop.languages.length > 1" />
      <ThemeSwitch v-if="shop.theme.darkMode" />
    </template>
  </ModalPanel>
</template>
