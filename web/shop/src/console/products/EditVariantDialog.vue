<script setup lang="ts">
import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import FaultNotice from '@/ui/FaultNotice.vue'
import MetadataSection from '../metadata/MetadataSection.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import BundleSection from './bundle/BundleSection.vue'
import EditProductForm from './EditProductForm.vue'
import FilesSection from './files/FilesSection.vue'
import PriceHistory from './PriceHistory.vue'
import { isBundle } from './productForm'
import StockPanel from './StockPanel.vue'
import { useProduct } from './useProducts'

const props = defineProps<{ id: string; title: string; description: string }>()
const emit = defineEmits<{ done: []; close: [] }>()
const { t } = useI18n()
const { product, error, fetching, retry } = useProduct(() => props.id)
const isDirty = ref(false)
const isUploading = ref(false)

function close() {
  if (!(isDirty.value || isUploading.value) || window.confirm(t('consoleProducts.leave'))) emit('close')
}
</script>

<template>
  <UModal
    open
    :title="title"
    :description="description"
    :ui="{ content: 'max-w-5xl', wrapper: 'pr-8' }"
    @update:open="close"
  >
    <template #body>
      <div v-if="product" class="grid gap-x-10 gap-y-8 lg:grid-cols-[minmax(0,1fr)_22rem]">
        <EditProductForm
          :product="product"
          scope="variant"
          @dirty="isDirty = $event"
          @saved="isUploading || emit('done')"
        />
        <div class="min-w-0 space-y-8">
          <StockPanel v-if="product.stockPolicy !== 'UNTRACKED' && !isBundle(product)" :id="id" />
          <BundleSection :product="product" @changed="retry" />
          <FilesSection :product="product" @changed="retry" @uploading="isUploading = $event" />
          <PriceHistory :product="product" />
          <MetadataSection :id="id" owner="product" @saved="retry" />
        </div>
      </div>
      <FaultNotice v-else-if="error" :fault="error" @retry="retry" />
      <LoadingLines v-else-if="fetching" :count="12" />
      <p v-else class="text-muted">{{ $t('consoleProducts.unknown') }}</p>
    </template>
  </UModal>
</template>
