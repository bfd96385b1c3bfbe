<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import { isZero } from '@/ui/money'
import { numberFormat } from '@/ui/numberFormat'
import { useFormat } from '@/ui/useFormat'
import { rowsOf } from './breakdown'
import type { Prices, Row } from './breakdown'
import type { TaxKind } from '../shipping/destinations'
import SumText from './SumText.vue'

/** The price breakdown of a cart, quote or order. While `busy`, the rows stay in place and show no amounts. */
const props = defineProps<{ prices: Prices; busy?: boolean; expectedTax?: TaxKind; totalLabel?: string }>()
const { t } = useI18n()
const { region } = useFormat()
const catalogLanguage = useCatalogLanguage()

const rows = computed(() => rowsOf(props.prices, props.expectedTax))

function labelOf({ kind, name }: Row) {
  if (kind === 'total') return props.totalLabel ?? t('cart.total')
  if (kind === 'includedTax' && name) return t('checkout.charges.includedNamed', { name })
  return name ?? t(`checkout.charges.${kind}`)
}

function detailOf({ detail, percent }: Row) {
  if (!percent) return detail
  return numberFormat(region.value, { style: 'unit', unit: 'percent', maximumFractionDigits: 4 }).format(
    percent as `${number}`,
  )
}

const isFree = ({ kind, amount }: Row) => (kind === 'shipping' || kind === 'pickup') && amount && isZero(amount.amount)
</script>

<template>
  <dl :aria-busy="busy" class="space-y-2 text-sm text-muted">
    <div v-for="(row, index) in rows" :key="`${row.kind} ${index}`" class="flex items-baseline justify-between gap-4">
      <dt
        class="min-w-0 [overflow-wrap:anywhere]"
        :class="{ 'text-base font-medium text-highlighted': row.kind === 'total' }"
      >
        <span :lang="row.kind === 'discount' && row.name ? catalogLanguage : undefined">{{ labelOf(row) }}</span>
        <!-- prettier-ignore -->
        <template v-if="detailOf(row)">{{ ' ' }}<span>({{ detailOf(row) }})</span></template>
      </dt>
      <dd class="shrink-0" :class="{ 'text-heading font-semibold text-highlighted': row.kind === 'total' }">
        <template v-if="!busy && isFree(row)">{{ $t('checkout.free') }}</template>
        <SumText v-else :value="busy && row.kind !== 'subtotal' ? undefined : (row.amount ?? null)" />
      </dd>
    </div>
  </dl>
</template>
