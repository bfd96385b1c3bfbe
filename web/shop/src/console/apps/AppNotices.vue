<script setup lang="ts">
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import { useDestinations } from '@/checkout/shipping/useDestinations'
import { useShop } from '@/shop/useShop'
import { useSetup } from '../setup/useSetup'
import type { App } from './useApps'

/** The reasons why an app may not work as its merchant expects. */
const props = defineProps<{ app: App }>()
const { shop } = useShop()
const { setup } = useSetup()
const { destinations } = useDestinations()

const notices = computed(() => {
  const { pending, failing, enabled, testMode, capabilities } = props.app
  const pays = capabilities.includes('PAYMENT')
  const states = {
    pending,
    failing,
    disabled: !enabled,
    testMode: pays && testMode && shop.value.live,
    testLabels: capabilities.includes('LABELS') && testMode && shop.value.live,
    noShopUrl: pays && setup.value?.warnings.some(({ code }) => code === 'NO_SHOP_URL'),
    noZones: capabilities.includes('SHIPPING_RATES') && destinations.value?.length === 0,
    noZonesForTax: capabilities.includes('TAX') && destinations.value?.length === 0,
  }
  return Object.entries(states).flatMap(([name, applies]) => (applies ? [name] : []))
})
</script>

<template>
  <div v-if="notices.length > 0" class="max-w-3xl space-y-3">
    <p v-for="name in notices" :key="name" class="border-l-2 border-warning py-1 pl-4 text-sm text-toned">
      {{ $t(`consoleApps.notices.${name}`) }}
      <RouterLink
        v-if="name.startsWith('noZones')"
        :to="{ name: 'console-destinations' }"
        class="font-medium text-primary underline underline-offset-4"
      >
        {{ $t('consoleApps.notices.addZone') }}
      </RouterLink>
    </p>
  </div>
</template>
