<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import MoneyText from '@/ui/MoneyText.vue'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import type { Money } from '@/ui/useFormat'
import MetadataRows from '../metadata/MetadataRows.vue'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { typedIn } from '../parts/forms/numbers'
import SectionHead from '../parts/layout/SectionHead.vue'
import LineInputs from '../products/inputs/LineInputs.vue'
import { useTaxClasses } from '../products/useProducts'
import { lineTotal, shortProducts, withLine } from './draftForm'
import type { Line } from './draftForm'
import ProductSummary from './ProductSummary.vue'
import SearchPicker from '../parts/forms/SearchPicker.vue'
import { useProductSearch } from './useDrafts'

/** `unitPrices` are the server's prices of the lines, which follow the price lists. */
const props = defineProps<{ currency: string; unitPrices?: readonly Money[] }>()
const lines = defineModel<Line[]>({ required: true })
const { t, locale } = useI18n()
const search = ref('')
const products = useProductSearch(search)
const list = useTemplateRef('list')
const rows = computed(() =>
  lines.value.map((line, index) => {
    const price = props.unitPrices?.[index] ?? line.product?.price
    return { line, price, total: lineTotal(line, props.currency, props.unitPrices?.[index]) }
  }),
)

const short = computed(() => shortProducts(lines.value))

const knownClasses = useTaxClasses()
const taxClasses = computed(() => {
  const names = new Set([
    '',
    ...knownClasses.value.filter((name) => name !== 'standard'),
    ...lines.value.map(({ taxClass }) => taxClass),
  ])
  return [...names].map((value) => ({ value, text: value || t('consoleDrafts.standardTax') }))
})

async function addCustom() {
  lines.value = withLine(lines.value, null)
  await nextTick()
  list.value?.lastElementChild?.querySelector('input')?.focus()
}
</script>

<template>
  <section class="@container">
    <SectionHead :title="$t('consoleDrafts.items')" />
    <SearchPicker
      v-slot="{ item }"
      v-model:search="search"
      name="items"
      :label="$t('consoleDrafts.addProduct')"
      :placeholder="$t('consoleDrafts.productHint')"
      :results="products"
      @pick="lines = withLine(lines, $event)"
    >
      <ProductSummary :product="item" />
    </SearchPicker>
    <div ref="list">
      <div
        v-for="{ line, price, total } in rows"
        :key="line.key"
        role="group"
        :aria-label="line.name || $t('consoleDrafts.custom')"
        class="flex flex-wrap items-start gap-x-3 gap-y-2 border-b border-default py-3"
      >
        <div class="w-full min-w-0 @xl:w-auto @xl:flex-1">
          <ProductSummary v-if="line.product" :product="line.product" class="@xl:mt-4" />
          <p v-else-if="line.productId" class="text-sm text-muted line-through @xl:mt-8">{{ line.name }}</p>
          <TextField
            v-else
            v-model="line.name"
            :name="`name-${line.key}`"
            :label="$t('consoleDrafts.custom')"
            maxlength="200"
          />
        </div>
        <div class="w-16">
          <TextField
            v-model="line.quantity"
            :name="`quantity-${line.key}`"
            :label="$t('consoleDrafts.quantity')"
            inputmode="numeric"
          />
        </div>
        <div class="w-24">
          <TextField
            v-model="line.price"
            :name="`price-${line.key}`"
            :label="$t('consoleDrafts.unitPrice')"
            :placeholder="typedIn(locale, price?.amount)"
            inputmode="decimal"
          />
        </div>
        <div class="mt-6.5 ml-auto flex min-w-28 items-center justify-end gap-1 text-sm font-medium text-highlighted">
          <MoneyText v-if="total" :value="total" />
          <QuietButton
            icon="i-lucide-x"
            :aria-label="$t('consoleDrafts.remove', { name: line.name })"
            @click="lines = lines.filter(({ key }) => key !== line.key)"
          />
        </div>
        <div v-if="!line.productId" class="flex w-full flex-wrap items-center gap-4">
          <UCheckbox v-model="line.requiresShipping" :label="$t('consoleDrafts.requiresShipping')" />
          <SelectField
            v-if="taxClasses.length > 1"
            v-model="line.taxClass"
            :label="$t('consoleTaxes.taxClass')"
            :options="taxClasses"
            label-hidden
          />
        </div>
        <LineInputs v-slot="{ others, setOthers }" v-model="line.metadata" :product-id="line.productId">
          <MetadataRows
            v-if="others.length > 0"
            :model-value="others"
            :title="$t('consoleDrafts.details')"
            :help="$t('consoleDrafts.detailsHint')"
            class="w-full"
            @update:model-value="setOthers"
          />
          <div v-else class="w-full">
            <UButton
              color="neutral"
              variant="link"
              size="sm"
              icon="i-lucide-plus"
              class="px-0"
              @click="setOthers([{ key: '', value: '' }])"
            >
              {{ $t('consoleDrafts.addDetails') }}
            </UButton>
          </div>
        </LineInputs>
        <p v-if="short.has(line.productId ?? '')" role="alert" class="w-full text-sm text-warning">
          {{ $t('consoleDrafts.short', { n: line.product?.stockQuantity }) }}
        </p>
      </div>
    </div>
    <SecondaryButton icon="i-lucide-plus" class="mt-3" @click="addCustom">
      {{ $t('consoleDrafts.addCustom') }}
    </SecondaryButton>
  </section>
</template>
