<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useSession } from '@/account/useSession'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import AddVariantDialog from './AddVariantDialog.vue'
import PriceJobDialog from './bulk/PriceJobDialog.vue'
import DeleteDialog from './DeleteDialog.vue'
import EditVariantDialog from './EditVariantDialog.vue'
import OptionsDialog from './OptionsDialog.vue'
import type { Product } from './productForm'
import { useVariants } from './useProducts'
import type { VariantRow } from './useProducts'
import type { Cells } from './useVariantCells'
import VariantImages from './VariantImages.vue'
import { titleOf } from './variants'
import VariantTable from './VariantTable.vue'

/** A product's options and variants. `replace` names another variant for the page's URL when `product` is deleted. */
const props = defineProps<{ product: Product; cells: Cells; hasUnsavedChanges: boolean }>()
const emit = defineEmits<{ changed: []; replace: [id: string] }>()
const { can } = useSession()
const catalogLanguage = useCatalogLanguage()

const group = computed(() => props.product.group)
const hasOptions = computed(() => group.value.options.length > 0)
const { variants, error, fetching, refresh } = useVariants(() => group.value.id)
const taxClasses = computed(() => [...new Set(variants.value.map(({ taxClass }) => taxClass ?? 'standard'))])

const dialog = ref<'options' | 'add' | 'price' | 'images' | null>(null)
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
  <section v-if="hasOptions || can('CATALOGUE_WRITE')">
    <SectionHead :title="$t('consoleProducts.variants.title')" :count="hasOptions ? group.variantCount : undefined">
      <div v-if="hasOptions && can('CATALOGUE_WRITE')" class="flex flex-wrap gap-2">
        <QuietButton size="sm" :disabled="hasUnsavedChanges" @click="dialog = 'images'">
          {{ $t('consoleProducts.variants.assignImages') }}
        </QuietButton>
        <QuietButton size="sm" @click="dialog = 'price'">
          {{ $t('consoleProducts.bulk.price.action') }}
        </QuietButton>
        <QuietButton size="sm" :disabled="hasUnsavedChanges" @click="dialog = 'options'">
          {{ $t('consoleProducts.options.edit') }}
        </QuietButton>
        <SecondaryButton size="sm" icon="i-lucide-plus" @click="dialog = 'add'">
          {{ $t('consoleProducts.variants.add') }}
        </SecondaryButton>
      </div>
    </SectionHead>
    <p v-if="taxClasses.length > 1" class="mb-4 border-l-2 border-warning py-1 pl-4 text-sm">
      {{ $t('consoleProducts.warnings.mixedTaxClasses', { names: taxClasses.join(', ') }) }}
    </p>
    <SecondaryButton
      v-if="!hasOptions"
      icon="i-lucide-plus"
      :disabled="hasUnsavedChanges"
      class="mb-3"
      @click="dialog = 'options'"
    >
      {{ $t('consoleProducts.options.addFirst') }}
    </SecondaryButton>
    <p v-if="hasUnsavedChanges" class="mb-3 text-sm text-muted">{{ $t('consoleProducts.options.saveFirst') }}</p>
    <template v-if="hasOptions">
      <dl
        :lang="catalogLanguage"
        class="mb-4 grid grid-cols-[fit-content(40%)_minmax(0,1fr)] gap-x-4 gap-y-1.5 text-sm"
      >
        <template v-for="option in group.options" :key="option.name">
          <dt class="font-medium text-highlighted [overflow-wrap:anywhere]">{{ option.name }}</dt>
          <dd class="line-clamp-2 text-toned">{{ option.values.join(' · ') }}</dd>
        </template>
      </dl>
      <FaultNotice v-if="error" :fault="error" @retry="refresh" />
      <VariantTable
        v-else
        :variants="variants"
        :cells="cells"
        :options="group.options"
        :fetching="fetching"
        @edit="editing = $event"
        @delete="deleting = $event"
      />
    </template>

    <OptionsDialog
      v-if="dialog === 'options'"
      :group="group"
      :variants="variants"
      @done="finish"
      @outdated="emit('changed')"
      @close="close"
    />
    <AddVariantDialog v-if="dialog === 'add'" :product="product" @done="finish" @close="close" />
    <VariantImages v-if="dialog === 'images'" :group="group" :variants="variants" @close="finish" />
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
