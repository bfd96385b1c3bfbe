<script setup lang="ts">
import { ref } from 'vue'
import { RouterLink } from 'vue-router'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useFormat } from '@/ui/useFormat'
import { useSession } from '@/account/useSession'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import AdjustForm from '../stock/AdjustForm.vue'
import ShortOrders from '../stock/ShortOrders.vue'
import StockHistory from '../stock/StockHistory.vue'
import { useLocations } from '../stock/useLocations'
import { useIncoming, useVariantStock } from '../stock/useStock'

/** A variant's stock, a form to count or adjust it, and its history. */
const props = defineProps<{ id: string }>()
const { can } = useSession()
const { number, calendarDay } = useFormat()
const { hasSeveral, nameOf } = useLocations()
const { variant, error, refresh } = useVariantStock(() => props.id)
const incoming = useIncoming(() => ({ productId: props.id }))
/** A new value reloads the history from its first page. */
const revision = ref(0)

function reload() {
  revision.value++
  return refresh()
}
</script>

<template>
  <section>
    <FaultNotice v-if="error" :fault="error" @retry="refresh" />
    <LoadingLines v-else-if="!variant?.stock" :count="4" />
    <div v-else class="space-y-4 text-sm">
      <dl class="flex flex-wrap justify-between gap-x-4 gap-y-2">
        <div v-for="name in ['onHand', 'committed', 'available', 'incoming'] as const" :key="name">
          <dt class="text-muted">{{ $t(`consoleStock.${name}`) }}</dt>
          <dd class="text-lg font-semibold text-highlighted">{{ number(variant.stock[name]) }}</dd>
        </div>
      </dl>
      <p v-if="!variant.stock.complete" class="text-warning">{{ $t('console.errors.STOCK_NOT_READY') }}</p>
      <table v-if="hasSeveral" class="w-full text-right">
        <thead class="text-xs text-muted *:*:font-medium">
          <tr>
            <th class="text-left">{{ $t('consoleStock.location') }}</th>
            <th>{{ $t('consoleStock.onHand') }}</th>
            <th>{{ $t('consoleStock.incoming') }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="level in variant.stock.levels" :key="level.locationId" class="border-t border-muted">
            <th scope="row" class="py-1.5 text-left font-normal wrap-anywhere">{{ nameOf(level.locationId) }}</th>
            <td class="figures">{{ number(level.onHand) }}</td>
            <td class="figures">{{ number(level.incoming) }}</td>
          </tr>
        </tbody>
      </table>
      <ShortOrders
        v-if="variant.stock.shortOrders.length > 0"
        :title="$t('consoleStock.short.title')"
        :orders="variant.stock.shortOrders"
      />
      <ul v-if="incoming.rows.length > 0">
        <li v-for="entry in incoming.rows" :key="entry.id">
          <RouterLink :to="{ name: 'console-stock-incoming' }" class="inline-block py-1 text-primary hover:underline">
            {{
              $t('consoleStock.deliveries.expectedOn', {
                n: number(entry.quantity),
                date: calendarDay(entry.expectedOn),
              })
            }}
            <template v-if="hasSeveral">· {{ nameOf(entry.locationId) }}</template>
          </RouterLink>
        </li>
      </ul>
      <AdjustForm v-if="can('CATALOGUE_WRITE')" :variant="variant" @attempted="reload" />
    </div>
    <StockHistory :id="id" :key="revision" />
  </section>
</template>
