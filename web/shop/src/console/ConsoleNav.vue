<script setup lang="ts">
import { computed, useTemplateRef } from 'vue'
import { RouterLink, useRoute } from 'vue-router'
import AttentionCount from './parts/AttentionCount.vue'
import { useCurrentInView } from './parts/useCurrentInView'
import { useMayOpen } from './parts/useMayOpen'
import { useOpenReturns } from './returns/useReturns'
import { useHealth } from './useHealth'

const route = useRoute()
const mayOpen = useMayOpen()
const { deadLetters, failedEvents, stuck } = useHealth()
const { openReturns } = useOpenReturns()

/** Counts of items that need attention, shown beside their page. */
const allPages = computed(() => [
  { name: 'console', text: 'console.overview', icon: 'i-lucide-house', count: 0 },
  { name: 'console-orders', text: 'console.orders', icon: 'i-lucide-receipt-text', count: 0 },
  { name: 'console-returns', text: 'consoleReturns.title', icon: 'i-lucide-package-open', count: openReturns.value },
  { name: 'console-withdrawals', text: 'consoleWithdrawals.title', icon: 'i-lucide-undo-2', count: 0 },
  { name: 'console-invoices', text: 'consoleInvoices.title', icon: 'i-lucide-files', count: 0 },
  { name: 'console-products', text: 'console.products', icon: 'i-lucide-package', count: 0 },
  { name: 'console-categories', text: 'console.categories', icon: 'i-lucide-shapes', count: 0 },
  { name: 'console-discounts', text: 'consoleDiscounts.title', icon: 'i-lucide-ticket-percent', count: 0 },
  { name: 'console-destinations', text: 'console.destinations', icon: 'i-lucide-truck', count: 0 },
  { name: 'console-taxes', text: 'consoleTaxes.title', icon: 'i-lucide-landmark', count: 0 },
  { name: 'console-books', text: 'consoleBooks.title', icon: 'i-lucide-book-text', count: 0 },
  { name: 'console-customers', text: 'console.customers', icon: 'i-lucide-users-round', count: 0 },
  { name: 'console-pages', text: 'consolePages.title', icon: 'i-lucide-file-text', count: 0 },
  { name: 'console-settings', text: 'consoleSettings.title', icon: 'i-lucide-settings', count: 0 },
  { name: 'console-staff', text: 'consoleStaff.title', icon: 'i-lucide-id-card', count: 0 },
  { name: 'console-api-keys', text: 'consoleApiKeys.title', icon: 'i-lucide-key-round', count: 0 },
  { name: 'console-webhooks', text: 'consoleWebhooks.title', icon: 'i-lucide-webhook', count: 0 },
  { name: 'console-setup', text: 'consoleSetup.title', icon: 'i-lucide-list-checks', count: 0 },
  {
    name: 'console-messages',
    text: 'console.system',
    icon: 'i-lucide-server',
    count: deadLetters.value + failedEvents.value + stuck.value,
  },
  { name: 'console-security', text: 'consoleSecurity.title', icon: 'i-lucide-shield-check', count: 0 },
])

const pages = computed(() => allPages.value.filter(({ name }) => mayOpen({ name })))

/** A link is also current on its subpages. */
function isCurrent(name: string): boolean {
  if (name === 'console') return route.name === 'console'
  const path = pages.value.find((page) => page.name === name)?.name.replace('console-', '/console/') ?? ''
  return route.path === path || route.path.startsWith(`${path}/`)
}

const nav = useTemplateRef('nav')
// A count that loads later changes the link's width.
useCurrentInView(nav, () => [route.path, pages.value])
</script>

<template>
  <nav ref="nav" :aria-label="$t('console.pages')" class="overflow-x-auto px-3 py-2 lg:py-4">
    <ul class="flex gap-1 lg:block lg:space-y-0.5">
      <li v-for="page in pages" :key="page.name" class="shrink-0">
        <RouterLink
          :to="{ name: page.name }"
          :aria-current="isCurrent(page.name) ? 'page' : undefined"
          class="flex items-center gap-2.5 rounded-md px-2.5 py-2 text-sm text-toned hover:bg-elevated hover:text-highlighted lg:py-1.5"
          :class="{ 'bg-elevated font-semibold text-highlighted': isCurrent(page.name) }"
        >
          <UIcon :name="page.icon" class="size-4 shrink-0" :class="isCurrent(page.name) ? 'text-primary' : 'text-dimmed'" />
          {{ $t(page.text) }}
          <AttentionCount v-if="page.count > 0" :count="page.count" class="ml-auto" />
        </RouterLink>
      </li>
    </ul>
  </nav>
</template>
