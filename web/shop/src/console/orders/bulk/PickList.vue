<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import MetadataList from '@/ui/MetadataList.vue'
import { pickLines } from './packing'
import type { PickedOrder } from './packing'

const props = defineProps<{ orders: readonly PickedOrder[]; locations: readonly { id: string; name: string }[] }>()
const { t } = useI18n()
const catalogLanguage = useCatalogLanguage()
/** A shop with one location shows it nowhere. */
const places = computed(() => {
  const lines = pickLines(props.orders)
  if (props.locations.length < 2) return [{ name: '', lines }]
  const elsewhere = lines.filter(({ locationId }) => props.locations.every(({ id }) => id !== locationId))
  return [
    ...props.locations.map(({ id, name }) => ({ name, lines: lines.filter(({ locationId }) => locationId === id) })),
    { name: t('consoleOrders.print.noLocation'), lines: elsewhere },
  ].filter((place) => place.lines.length > 0)
})
const noted = computed(() => props.orders.filter(({ customerNote }) => customerNote))
</script>

<template>
  <article
    class="light max-w-3xl bg-default p-4 text-default ring ring-default sm:p-10 print:max-w-none print:p-0 print:ring-0"
  >
    <h2 class="text-heading font-semibold text-highlighted">
      {{ $t('consoleOrders.print.pickTitle', orders.length) }}
    </h2>
    <p v-if="places.length > 1" class="mt-1 text-sm font-semibold text-highlighted">
      {{ $t('consoleOrders.print.locations', { n: places.length, names: places.map(({ name }) => name).join(', ') }) }}
    </p>
    <table v-for="{ name, lines } in places" :key="name" class="mt-6 w-full text-left text-sm">
      <caption v-if="name" class="break-after-avoid text-left text-base font-semibold text-highlighted">
        {{ name }}
      </caption>
      <thead class="border-b border-inverted">
        <tr>
          <th scope="col" class="w-20 py-2 pr-4">{{ $t('consoleOrders.quantity') }}</th>
          <th scope="col" class="w-1/4 py-2 pr-4">{{ $t('consoleProducts.sku') }}</th>
          <th scope="col" class="py-2">{{ $t('consoleOrders.item') }}</th>
        </tr>
      </thead>
      <tbody class="divide-y divide-default">
        <tr v-for="(line, index) in lines" :key="index" class="break-inside-avoid align-baseline">
          <td class="figures py-2.5 pr-4 font-semibold text-highlighted">{{ line.quantity }}</td>
          <td class="py-2.5 pr-4 font-mono text-xs wrap-anywhere">{{ line.sku || '–' }}</td>
          <td class="py-2.5 wrap-anywhere">
            <p :lang="catalogLanguage">{{ line.name }}</p>
            <MetadataList :entries="line.metadata" />
            <p class="flex flex-wrap gap-x-2 text-xs text-muted">
              <span v-for="number in line.orders" :key="number">{{ number }}</span>
            </p>
          </td>
        </tr>
      </tbody>
    </table>
    <template v-if="noted.length > 0">
      <h3 class="mt-8 break-after-avoid border-b border-inverted py-2 text-sm font-bold">
        {{ $t('consoleOrders.print.notes') }}
      </h3>
      <dl class="divide-y divide-default text-sm">
        <div v-for="{ number, customerNote } in noted" :key="number" class="flex break-inside-avoid gap-4 py-2.5">
          <dt class="shrink-0 font-semibold text-highlighted">{{ number }}</dt>
          <dd class="wrap-anywhere whitespace-pre-line">{{ customerNote }}</dd>
        </div>
      </dl>
    </template>
  </article>
</template>
