<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import FooterLinks from '@/pages/FooterLinks.vue'
import SellerDetails from '@/shop/SellerDetails.vue'
import { useShop } from '@/shop/useShop'
import FooterMenu from './FooterMenu.vue'
import type { MenuItem } from './useMenus'

defineProps<{ menu: readonly MenuItem[]; automatic: boolean }>()
const { t } = useI18n()
const { shop } = useShop()

const quickLinks = computed(() => {
  const urls = { orders: '/orders', account: '/account', ...(shop.value.demo && { breakIt: '/break-it' }) }
  return Object.entries(urls).map(([name, url]) => ({ title: t(`app.footer.${name}`), url, items: [] }))
})
</script>

<template>
  <footer class="shop-footer mt-20 border-t border-default bg-muted">
    <div class="page grid gap-x-8 gap-y-12 py-16 md:grid-cols-12">
      <div class="md:col-span-4">
        <p class="max-w-[18ch] font-heading text-heading font-semibold wrap-anywhere text-highlighted">
          {{ shop.name }}
        </p>
        <p v-if="shop.demo" class="mt-6 max-w-xs text-sm text-muted">{{ $t('app.footer.demo') }}</p>
        <SellerDetails v-if="Object.values(shop.seller).flat().some(Boolean)" />
      </div>
      <FooterMenu
        :title="$t(automatic ? 'catalog.categories' : 'app.footer.menu')"
        :items="menu"
        class="md:col-span-6"
      />
      <FooterMenu :title="$t('app.footer.service')" :items="quickLinks" class="md:col-span-2" />
      <FooterLinks />
    </div>
  </footer>
</template>
