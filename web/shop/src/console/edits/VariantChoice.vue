<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import { isShort } from '../drafts/draftForm'
import type { DraftProduct } from '../drafts/draftForm'
import ProductSummary from '../drafts/ProductSummary.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import { SwapVariantsQuery } from './documents'

/**
 * The other variants of a product that are for sale. `withSame` also offers the variant itself, as a replacement. That
 * needs no stock if the order still holds the units (`holdsSame`).
 */
const props = defineProps<{ productId: string; withSame?: boolean; holdsSame?: boolean }>()
const emit = defineEmits<{ pick: [variant: DraftProduct] }>()

const { data, error, fetching, executeQuery } = useQuery({
  query: SwapVariantsQuery,
  variables: { id: props.productId },
  requestPolicy: 'network-only',
})
const variants = computed(
  () =>
    data.value?.product?.group?.variants.filter(
      ({ id, draft }) => !draft && (props.withSame || id !== props.productId),
    ) ?? [],
)
</script>

<template>
  <div class="max-h-64 w-full overflow-y-auto rounded border border-default p-1">
    <FaultNotice v-if="error" :fault="error" @retry="executeQuery()" />
    <LoadingLines v-else-if="fetching" :count="2" />
    <p v-else-if="variants.length === 0" class="p-2 text-muted">{{ $t('consoleEdits.noVariants') }}</p>
    <button
      v-for="variant in variants"
      :key="variant.id"
      type="button"
      :disabled="!(holdsSame && variant.id === productId) && isShort({ product: variant, quantity: 1 })"
      class="block w-full rounded p-2 text-left hover:bg-muted focus-visible:-outline-offset-2 disabled:opacity-75"
      @click="emit('pick', variant)"
    >
      <ProductSummary :product="variant" />
    </button>
  </div>
</template>
