<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useFormat } from '@/ui/useFormat'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import IconButton from '../parts/lists/IconButton.vue'
import { typedIn } from '../parts/forms/numbers'
import SearchPicker from '../parts/forms/SearchPicker.vue'
import FormSection from '../products/FormSection.vue'
import type { FixedPrice, PriceList, PriceListForm } from './priceListForm'
import { useListPrices, useVariantSearch } from './usePriceLists'

/** A page of a list's fixed prices, below the unsaved ones of other variants. */
const props = defineProps<{ list?: PriceList }>()
const form = defineModel<PriceListForm>('form', { required: true })
const { locale } = useI18n()
const { money } = useFormat()
const catalogLanguage = useCatalogLanguage()
const search = ref('')
const variants = useVariantSearch(search)
const { prices, cursors, next, error, fetching, retry } = useListPrices(() => props.list)
const table = useTemplateRef('table')

const editOf = (id: string) => form.value.prices.find(({ productId }) => productId === id)
const rows = computed(() => {
  const page = prices.value.map(
    ({ price, ...variant }) => editOf(variant.productId) ?? { ...variant, amount: typedIn(locale.value, price.amount) },
  )
  return [...form.value.prices.filter((edit) => !page.includes(edit)), ...page].filter(({ amount }) => amount !== null)
})

function set(row: Omit<FixedPrice, 'amount'>, amount: string | null) {
  const edit = editOf(row.productId)
  if (!edit) form.value.prices.unshift({ ...row, amount })
  else if (amount === null && !props.list) form.value.prices = form.value.prices.filter((other) => other !== edit)
  else edit.amount = amount
}

async function add({ id, sku, name, basePrice }: (typeof variants.rows)[number]) {
  if (!rows.value.some(({ productId }) => productId === id)) set({ productId: id, sku, name, basePrice }, '')
  await nextTick()
  table.value?.querySelector<HTMLElement>(`[name="price-${id}"]`)?.focus()
}
</script>

<template>
  <FormSection :title="$t('consolePriceLists.fixed.title')">
    <p class="text-sm text-muted">
      {{ $t(`consolePriceLists.fixed.${form.rule === 'fixed' ? 'only' : 'exceptions'}`) }}
      {{ list ? '' : $t('consolePriceLists.fixed.importLater') }}
    </p>
    <SearchPicker
      v-slot="{ item }"
      v-model:search="search"
      name="variant"
      :label="$t('consoleDrafts.addProduct')"
      :placeholder="$t('consoleDrafts.productHint')"
      :results="variants"
      @pick="add"
    >
      <span :lang="catalogLanguage" class="block font-medium text-highlighted">{{ item.name }}</span>
      {{ item.sku }} · {{ money(item.basePrice) }}
    </SearchPicker>
    <FaultNotice v-if="error" :fault="error" @retry="retry" />
    <ul ref="table" class="divide-y divide-(--ui-border-muted) text-sm">
      <li v-for="row in rows" :key="row.productId" class="flex items-start gap-2 py-2">
        <div class="min-w-0 flex-1 wrap-anywhere">
          <p :lang="catalogLanguage" class="font-medium text-highlighted">{{ row.name }}</p>
          <p class="text-muted">
            {{ row.sku }} · {{ $t('consolePriceLists.fixed.base', { price: money(row.basePrice) }) }}
          </p>
        </div>
        <UFormField :name="`price-${row.productId}`" class="w-24">
          <UInput
            :model-value="row.amount ?? ''"
            :aria-label="$t('consolePriceLists.fixed.priceOf', { name: row.name })"
            size="lg"
            inputmode="decimal"
            autocomplete="off"
            @update:model-value="set(row, $event)"
          />
        </UFormField>
        <span class="mt-2 text-muted">{{ form.currencyCode }}</span>
        <IconButton icon="i-lucide-x" :label="$t('console.list.remove', { name: row.name })" @click="set(row, null)" />
      </li>
    </ul>
    <div v-if="next || cursors.length > 0" class="flex gap-2">
      <SecondaryButton size="sm" :disabled="cursors.length === 0" @click="cursors.pop()">
        {{ $t('console.previousPage') }}
      </SecondaryButton>
      <SecondaryButton size="sm" :disabled="!next" @click="next && !fetching && cursors.push(next)">
        {{ $t('console.nextPage') }}
      </SecondaryButton>
    </div>
  </FormSection>
</template>
