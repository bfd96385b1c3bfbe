<script setup lang="ts">
import { computed } from 'vue'
import { useSession } from '@/account/useSession'
import ConnectionTest from './ConnectionTest.vue'
import type { Setup } from './useSetup'

/** How a payment provider is set up in the server's environment, with its connection test. */
const props = defineProps<{ setup: Setup; provider: 'stripe' | 'paypal' }>()
const { can } = useSession()

const notes = computed(() => {
  const status = props.setup[props.provider]
  if (!status) return props.setup.warnings.some(({ code }) => code === 'INCOMPLETE') ? [] : ['missing']
  const [isLive, hasWebhook] = 'live' in status ? [status.live, status.webhookId] : [status.liveKey, status.webhookSecret]
  return [isLive ? 'liveKey' : 'testKey', ...(hasWebhook ? [] : ['noWebhook']), ...(status.shopUrl ? [] : ['noShopUrl'])]
})
</script>

<template>
  <div class="space-y-3">
    <p v-for="note in notes" :key="note" class="text-sm text-toned">{{ $t(`consoleSetup.${provider}.${note}`) }}</p>
    <ConnectionTest v-if="setup[provider] && can('SETTINGS_WRITE')" :service="provider === 'stripe' ? 'STRIPE' : 'PAYPAL'" />
  </div>
</template>
