<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useSession } from '@/account/useSession'
import { useShop } from '@/shop/useShop'
import { useFormat } from '@/ui/useFormat'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import IconButton from '../parts/lists/IconButton.vue'
import ListPage from '../parts/lists/ListPage.vue'
import { useFilters } from '../parts/lists/useFilters'
import { localTime } from '../parts/time/localTime'
import DeliveryDialog from './DeliveryDialog.vue'
import NewDeliveryDialog from './NewDeliveryDialog.vue'
import { useLocations } from './useLocations'
import { useIncoming } from './useStock'
import type { Incoming } from './useStock'
import VariantName from './VariantName.vue'

const ICONS = { receive: 'i-lucide-package-check', change: 'i-lucide-pencil', cancel: 'i-lucide-x' }

const { can } = useSession()
const { number, formatDate } = useFormat()
const { hasSeveral, nameOf } = useLocations()
const { paging } = useFilters()
const list = useIncoming(() => ({ after: paging.after }))
const today = localTime(new Date(), useShop().shop.value.timeZone).slice(0, 10)

/** Entries with the same date and location are shown as one delivery. */
const deliveries = computed(() => {
  const byKey = new Map<string, Incoming & { entries: Incoming[] }>()
  for (const entry of list.rows) {
    const key = `${entry.expectedOn} ${entry.locationId}`
    byKey.set(key, { ...entry, entries: [...(byKey.get(key)?.entries ?? []), entry] })
  }
  return byKey
})
const isAdding = ref(false)
const action = shallowRef<{ kind: keyof typeof ICONS; entries: Incoming[] } | null>(null)

function close() {
  isAdding.value = false
  action.value = null
  return list.refresh()
}
</script>

<template>
  <ListPage
    :title="$t('consoleStock.deliveries.title')"
    :text="$t('consoleStock.deliveries.text')"
    :up="{ to: { name: 'console-stock' }, text: $t('consoleStock.title') }"
    :list="list"
    :paging="paging"
    :empty="$t('consoleStock.deliveries.none')"
  >
    <template #buttons>
      <UButton v-if="can('CATALOGUE_WRITE')" icon="i-lucide-plus" @click="isAdding = true">
        {{ $t('consoleStock.deliveries.add') }}
      </UButton>
    </template>
    <section v-for="[key, { expectedOn, locationId, entries }] in deliveries" :key="key" class="mb-8 max-w-3xl">
      <div class="flex flex-wrap items-center gap-2 border-b border-default pb-2">
        <h2 class="mr-auto font-semibold text-highlighted max-sm:basis-full">
          {{ formatDate(`${expectedOn}T00:00:00Z`, { dateStyle: 'medium', timeZone: 'UTC' }) }}
          <template v-if="hasSeveral">· {{ nameOf(locationId) }}</template>
          <span v-if="expectedOn < today" class="ml-2 text-sm font-medium text-warning">
            {{ $t('consoleStock.deliveries.overdue') }}
          </span>
        </h2>
        <template v-if="can('CATALOGUE_WRITE')">
          <QuietButton @click="action = { kind: 'change', entries }">
            {{ $t('consoleStock.change.action') }}
          </QuietButton>
          <QuietButton @click="action = { kind: 'cancel', entries }">
            {{ $t('consoleStock.cancel.confirm') }}
          </QuietButton>
          <SecondaryButton @click="action = { kind: 'receive', entries }">
            {{ $t('consoleStock.receive.confirm') }}
          </SecondaryButton>
        </template>
      </div>
      <ul class="divide-y divide-(--ui-border-muted)">
        <li v-for="entry in entries" :key="entry.id" class="flex items-center gap-1 py-2">
          <VariantName v-if="entry.product" :variant="entry.product" linked />
          <span class="figures ml-auto px-3 text-sm">{{ number(entry.quantity) }}</span>
          <template v-if="can('CATALOGUE_WRITE')">
            <IconButton
              v-for="(icon, kind) in ICONS"
              :key="kind"
              :icon="icon"
              :label="$t(`consoleStock.${kind}.one`, { name: entry.product?.name })"
              @click="action = { kind, entries: [entry] }"
            />
          </template>
        </li>
      </ul>
    </section>
  </ListPage>
  <NewDeliveryDialog v-if="isAdding" @close="close" />
  <DeliveryDialog v-if="action" v-bind="action" @close="close" />
</template>
