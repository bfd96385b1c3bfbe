<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import PlainButton from '@/ui/PlainButton.vue'
import { useFormat } from '@/ui/useFormat'
import { facetsOf } from './facets'
import type { ListState } from './listState'
import type { Facets } from './useCatalog'

/** The active filters, each with a remove button. The category is shown beside the list instead. */
const props = defineProps<{ state: ListState; facets?: Facets }>()
const emit = defineEmits<{ change: [changes: Partial<ListState>] }>()
const { t } = useI18n()
const { money } = useFormat()

const price = (amount: string) => (props.facets ? money({ amount, currencyCode: props.facets.currencyCode }) : amount)
const filters = computed(() => {
  const { q, min, max, inStock } = props.state
  const all: { text: string; without: Partial<ListState>; isOn: boolean }[] = [
    { text: t('catalog.list.search', { q }), without: { q: '' }, isOn: q !== '' },
    { text: t('catalog.list.from', { price: price(min || '0') }), without: { min: '' }, isOn: min !== '' },
    { text: t('catalog.list.to', { price: price(max || '0') }), without: { max: '' }, isOn: max !== '' },
    { text: t('catalog.list.inStock'), without: { inStock: false }, isOn: inStock },
  ]
  const values = facetsOf(props.state, props.facets).flatMap(({ label, chosen, values: known, toggle }) =>
    chosen.map((value) => ({
      text: `${'option' in label ? label.option : t(label.message)}: ${known.find((one) => one.value === value)?.label ?? value}`,
      without: toggle(value),
    })),
  )
  return [...all.filter((filter) => filter.isOn), ...values]
})
const clearAll = () =>
  emit('change', { q: '', min: '', max: '', inStock: false, brands: [], tags: [], options: [], fields: [] })
</script>

<template>
  <ul v-if="filters.length > 0" class="flex flex-wrap gap-2">
    <li v-for="filter in filters" :key="filter.text">
      <PlainButton
        variant="soft"
        size="sm"
        trailing-icon="i-lucide-x"
        class="[overflow-wrap:anywhere]"
        :aria-label="$t('catalog.list.remove', { filter: filter.text })"
        @click="emit('change', filter.without)"
      >
        {{ filter.text }}
      </PlainButton>
    </li>
    <li v-if="filters.length > 1">
      <PlainButton variant="ghost" size="sm" class="underline underline-offset-4" @click="clearAll">
        {{ $t('catalog.list.clearAll') }}
      </PlainButton>
    </li>
  </ul>
</template>
