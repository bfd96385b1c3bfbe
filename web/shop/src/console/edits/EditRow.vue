<script setup lang="ts">
import { computed, ref, useTemplateRef } from 'vue'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import LineDetails from '@/orders/LineDetails.vue'
import MetadataList from '@/ui/MetadataList.vue'
import MoneyText from '@/ui/MoneyText.vue'
import ProductImage from '@/ui/ProductImage.vue'
import { isShort } from '../drafts/draftForm'
import type { DraftProduct } from '../drafts/draftForm'
import ProductSummary from '../drafts/ProductSummary.vue'
import MetadataRows from '../metadata/MetadataRows.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import IconButton from '../parts/lists/IconButton.vue'
import LineInputs from '../products/inputs/LineInputs.vue'
import { priceOf, quantityOf } from './editForm'
import type { Row } from './editForm'
import VariantChoice from './VariantChoice.vue'

/** A line of an edit. The quantity of a `returned` line is fixed. The edit removes `removed` units of its variant. */
const props = defineProps<{ row: Row; currency: string; returned?: boolean; removed?: number }>()
const emit = defineEmits<{ update: [fields: Partial<Row>]; remove: []; swap: [variant: DraftProduct] }>()

const catalogLanguage = useCatalogLanguage()
const group = useTemplateRef('group')
const isSwapping = ref(false)
const isDetailed = ref(false)
/** The same variant replaces a returned unit, or one whose metadata changes. */
const withSame = computed(() => props.returned || props.row.metadata.length > 0)
const quantity = computed(() => quantityOf(props.row))
const needed = computed(() => (quantity.value ?? 0) - (props.removed ?? 0))
const isRemoved = computed(() => props.row.before > 0 && quantity.value === 0)
const swappable = computed(() => {
  const { product, giftCard } = props.row.item ?? {}
  return product && !giftCard && quantity.value && (withSame.value || product.options.length > 0) ? product : null
})

function swap(variant: DraftProduct) {
  isSwapping.value = false
  group.value?.focus()
  emit('swap', variant)
}

/** Enter in an input would save the edit, which cannot be undone. */
function keepOpen(event: KeyboardEvent) {
  if (event.target instanceof HTMLInputElement) event.preventDefault()
}
</script>

<template>
  <div
    ref="group"
    role="group"
    tabindex="-1"
    :aria-label="row.name"
    class="flex flex-wrap items-center justify-end gap-2 py-2.5 text-sm"
    @keydown.enter="keepOpen"
  >
    <ProductSummary v-if="row.product" :product="row.product" class="flex-1 basis-64" />
    <div v-else-if="row.item" class="flex flex-1 basis-64 items-center gap-3">
      <ProductImage :src="row.item.product?.imageUrl" class="size-11 shrink-0 rounded" />
      <div class="min-w-0 wrap-anywhere">
        <p
          :lang="catalogLanguage"
          class="font-medium"
          :class="isRemoved ? 'text-muted line-through' : 'text-highlighted'"
        >
          {{ row.metadata.length > 0 ? row.item.name : row.name }}
        </p>
        <p class="text-toned">
          {{ $t(`consoleAfterSale.units.${returned ? 'returned' : 'unshipped'}`, { n: row.before }) }} ·
          <MoneyText :value="row.item.unitPrice" />
        </p>
        <LineDetails :line="row.item" />
      </div>
    </div>
    <SecondaryButton
      v-if="swappable"
      icon="i-lucide-arrow-left-right"
      :aria-expanded="isSwapping"
      @click="isSwapping = !isSwapping"
    >
      {{ $t(`consoleEdits.${returned ? 'replace' : 'swap'}`) }}
    </SecondaryButton>
    <SecondaryButton
      v-if="row.product"
      icon="i-lucide-pencil"
      :aria-expanded="isDetailed"
      @click="isDetailed = !isDetailed"
    >
      {{ $t('consoleEdits.details') }}
    </SecondaryButton>
    <template v-if="!returned">
      <UInput
        :model-value="row.typed"
        type="number"
        min="0"
        :max="row.max"
        :aria-label="$t('consoleAfterSale.picker.quantity', { name: row.name })"
        class="w-20"
        @update:model-value="emit('update', { typed: String($event ?? '') })"
      />
      <IconButton
        :icon="isRemoved ? 'i-lucide-undo-2' : 'i-lucide-x'"
        :label="$t(isRemoved ? 'consoleEdits.keep' : 'consoleDrafts.remove', { name: row.name })"
        @click="isRemoved ? emit('update', { typed: String(row.before) }) : emit('remove')"
      />
    </template>
    <p v-if="quantity === null" role="alert" class="w-full text-error">
      {{ $t('consoleAfterSale.picker.invalid', { n: row.max }) }}
    </p>
    <p
      v-else-if="row.product && needed > 0 && isShort({ product: row.product, quantity: needed })"
      role="alert"
      class="w-full text-warning"
    >
      {{ $t('consoleEdits.short', { n: Math.max(0, row.product.stockQuantity) + (removed ?? 0) }) }}
    </p>
    <LineInputs
      v-if="row.product"
      v-slot="{ others, setOthers }"
      :model-value="row.metadata"
      :product-id="row.product.id"
      @update:model-value="emit('update', { metadata: $event })"
    >
      <div v-if="isDetailed" class="w-full space-y-3 rounded border border-default p-3">
        <UFormField :label="$t('consoleEdits.price', { currency })" :description="$t('consoleEdits.priceHelp')">
          <UInput
            :model-value="row.price"
            inputmode="decimal"
            autocomplete="off"
            class="w-32"
            @update:model-value="emit('update', { price: String($event ?? '') })"
          />
        </UFormField>
        <MetadataRows
          :model-value="others"
          :title="$t('consoleEdits.metadata')"
          :help="$t('consoleEdits.metadataHelp')"
          @update:model-value="setOthers"
        />
      </div>
      <MetadataList v-else :entries="others.filter(({ key }) => key)" class="w-full pl-14" />
    </LineInputs>
    <p v-if="priceOf(row, currency) === null" role="alert" class="w-full text-error">
      {{ $t('consoleEdits.invalidPrice') }}
    </p>
    <VariantChoice
      v-if="swappable && isSwapping"
      :product-id="swappable.id"
      :with-same="withSame"
      :holds-same="!returned"
      @pick="swap"
    />
  </div>
</template>
