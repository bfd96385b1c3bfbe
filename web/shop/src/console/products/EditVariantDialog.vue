<script setup lang="ts">
import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import FaultNotice from '@/ui/FaultNotice.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import ProductEditor from './ProductEditor.vue'
import { useProduct } from './useProducts'

const props = defineProps<{ id: string; title: string; description: string }>()
const emit = defineEmits<{ done: []; close: [] }>()
const { t } = useI18n()
const { product, error, fetching, refresh } = useProduct(() => props.id)
const isDirty = ref(false)

function close() {
  if (!isDirty.value || window.confirm(t('consoleProducts.leave'))) emit('close')
}
</script>

<template>
  <UModal
    open
    :title="title"
    :description="description"
    :ui="{ content: 'max-w-3xl', wrapper: 'pr-8' }"
    @update:open="close"
  >
    <template #body>
      <ProductEditor
        v-if="product"
        :product="product"
        scope="variant"
        @dirty="isDirty = $event"
        @changed="refresh"
        @saved="emit('done')"
      />
      <FaultNotice v-else-if="error" :fault="error" @retry="refresh" />
      <LoadingLines v-else-if="fetching" :count="12" />
      <p v-else class="text-muted">{{ $t('consoleProducts.unknown') }}</p>
    </template>
  </UModal>
</template>
