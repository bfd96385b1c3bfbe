<script setup lang="ts">
import { computed, ref } from 'vue'
import { useSession } from '@/account/useSession'
import FaultNotice from '@/ui/FaultNotice.vue'
import ProductSummary from '../../drafts/ProductSummary.vue'
import SecondaryButton from '../../parts/buttons/SecondaryButton.vue'
import SectionHead from '../../parts/layout/SectionHead.vue'
import { GIFT_CARD_TAX_CLASS } from '../productForm'
import type { Product } from '../productForm'
import BundleDialog from './BundleDialog.vue'
import BundleNotes from './BundleNotes.vue'
import { useBundle } from './useBundle'

/** The variants that a bundle contains, or the offer to make a variant a bundle. */
const props = defineProps<{ product: Product }>()
const emit = defineEmits<{ changed: [] }>()
const { can } = useSession()
const { components, ownUnits, error, reload } = useBundle(() => props.product.id)
const isEditing = ref(false)
const isBundle = computed(() => Boolean(components.value?.length))

function edit() {
  // The warning about the variant's own stock must be current.
  reload()
  isEditing.value = true
}

function finish() {
  reload()
  emit('changed')
}
</script>

<template>
  <section v-if="product.taxClass !== GIFT_CARD_TAX_CLASS" class="min-w-0 space-y-3">
    <SectionHead :title="$t('consoleProducts.bundle.title')">
      <SecondaryButton v-if="components && can('CATALOGUE_WRITE')" size="sm" @click="edit">
        {{ $t(isBundle ? 'consoleProducts.bundle.edit' : 'consoleProducts.bundle.create') }}
      </SecondaryButton>
    </SectionHead>
    <FaultNotice v-if="error" :fault="error" @retry="reload" />
    <template v-if="components && isBundle">
      <ul class="space-y-2">
        <li v-for="{ product: part, quantity } in components" :key="part.id" class="flex items-center gap-3">
          <span class="figures min-w-8 shrink-0 text-sm">{{ quantity }} ×</span>
          <ProductSummary :product="part" class="min-w-0" />
        </li>
      </ul>
      <BundleNotes :components="components" :tax-class="product.taxClass" />
    </template>
    <p v-else class="text-sm text-muted">{{ $t('consoleProducts.bundle.text') }}</p>
    <BundleDialog
      v-if="isEditing && components"
      :product="product"
      :saved="components"
      :own-units="ownUnits"
      @done="finish"
      @close="isEditing = false"
    />
  </section>
</template>
