<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useSession } from '@/account/useSession'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import PriceJobDialog from './bulk/PriceJobDialog.vue'
import DeleteDialog from './DeleteDialog.vue'
import EditVariantDialog from './EditVariantDialog.vue'
import type { Product, ProductForm } from './productForm'
import SavedOptions from './SavedOptions.vue'
import { useVariants } from './useProducts'
import type { VariantRow } from './useProducts'
import type { Cells } from './useVariantCells'
import VariantImages from './VariantImages.vue'
import { titleOf } from './variants'
import VariantTable from './VariantTable.vue'

/** A product's options and variants. `replace` names another variant for the page's URL when `product` is deleted. */
const props = defineProps<{ product: Product; cells: Cells; form: ProductForm }>()
const emit = defineEmits<{ changed: []; replace: [id: string] }>()
const { can } = useSession()

const group = computed(() => props.product.group)
const hasOptions = computed(() => group.value.options.length > 0)
const { variants, error, fetching, refresh } = useVariants(() => group.value.id)
const taxClasses = computed(() => [...new Set(variants.value.map(({ taxClass }) => taxClass ?? 'standard'))])

const dialog = ref<'price' | null>(null)
const editing = shallowRef<VariantRow | null>(null)
const deleting = shallowRef<VariantRow | null>(null)

const close = () => (dialog.value = editing.value = deleting.value = null)

function finish() {
  const other = deleting.value?.id === props.product.id && variants.value.find(({ id }) => id !== props.product.id)
  if (other) emit('replace', other.id)
  else emit('changed')
  close()
  return refresh()
}
</script>

<template>
  <section v-if="hasOptions || can('CATALOGUE_WRITE')" class="space-y-3 border-t border-default pt-5">
    <SectionHead :title="$t('consoleProducts.variants.title')" :count="hasOptions ? group.variantCount : undefined">
      <QuietButton v-if="hasOptions && can('CATALOGUE_WRITE')" size="sm" @click="dialog = 'price'">
        {{ $t('consoleProducts.bulk.price.action') }}
      </QuietButton>
    </SectionHead>
    <p v-if="taxClasses.length > 1" class="border-l-2 border-warning py-1 pl-4 text-sm">
      {{ $t('consoleProducts.warnings.mixedTaxClasses', { names: taxClasses.join(', ') }) }}
    </p>
    <FaultNotice v-if="error" :fault="error" @retry="refresh" />
    <SavedOptions v-if="variants.length > 0" :product="product" :saved="variants" :form="form" />
    <div v-if="hasOptions">
      <VariantTable
        :variants="variants"
        :cells="cells"
        :options="group.options"
        :fetching="fetching"
        @edit="editing = $event"
        @delete="deleting = $event"
      />
    </div>
    <VariantImages
      v-if="hasOptions && can('CATALOGUE_WRITE')"
      :group="group"
      :variants="variants"
      :gallery="form.images"
      :reload="refresh"
    />

    <PriceJobDialog :selection="dialog === 'price' ? { targets: [group] } : null" @done="finish" @close="close" />
    <EditVariantDialog
      v-if="editing"
      :id="editing.id"
      :title="titleOf(editing.options)"
      :description="group.name"
      @done="finish"
      @close="close"
    />
    <DeleteDialog
      v-if="deleting"
      :id="deleting.id"
      kind="variant"
      :name="titleOf(deleting.options)"
      :text="$t('consoleProducts.variants.deleteText')"
      @done="finish"
      @close="close"
    />
  </section>
</template>
