<script setup lang="ts">
import { computed, useTemplateRef } from 'vue'
import { useSession } from '@/account/useSession'
import type { ImportRow } from '../imports/documents'
import ImportUpload from '../imports/ImportUpload.vue'
import DetailList from '../parts/layout/DetailList.vue'
import FetchForm from './FetchForm.vue'

/** Says what to take from the old shop and where to find it, and takes it. */
defineProps<{ source: 'Shopify' | 'WooCommerce'; jobs: readonly ImportRow[] }>()
const emit = defineEmits<{ added: [id: string] }>()
const { isAdmin } = useSession()

const SHOPIFY_FILES = [
  'PRODUCTS',
  'INVENTORY',
  'REDIRECTS',
  'CUSTOMERS',
  'ORDERS',
  'DISCOUNTS',
  'GIFT_CARDS',
  'REVIEWS',
  'TRANSLATIONS',
]
const upload = useTemplateRef('upload')
const form = useTemplateRef('form')
defineExpose({ isBusy: computed(() => Boolean(upload.value?.isBusy || form.value?.isBusy)) })
</script>

<template>
  <p v-if="source === 'WooCommerce' && !isAdmin" class="text-sm text-muted">{{ $t('consoleMove.woo.adminOnly') }}</p>
  <div v-else class="space-y-4 text-sm">
    <template v-if="source === 'Shopify'">
      <p class="text-muted">{{ $t('consoleMove.shopify.text') }}</p>
      <DetailList>
        <template v-for="kind in SHOPIFY_FILES" :key="kind">
          <dt class="flex gap-2">
            <UIcon
              v-if="jobs.some((job) => job.kind === kind)"
              name="i-lucide-check"
              class="mt-0.5 size-4 text-success"
            />
            <UIcon v-else name="i-lucide-file-spreadsheet" class="mt-0.5 size-4" />
            <span class="font-medium text-highlighted">{{ $t(`consoleImports.records.${kind}.name`) }}</span>
          </dt>
          <dd>{{ $t(`consoleMove.shopify.${kind}`) }}</dd>
        </template>
      </DetailList>
    </template>
    <template v-else>
      <p class="text-muted">{{ $t('consoleMove.woo.text') }}</p>
      <FetchForm ref="form" :source="source" :jobs="jobs" @fetched="emit('added', $event)" />
      <h3 class="mb-1 pt-2 font-semibold text-highlighted">{{ $t('consoleMove.woo.passwords') }}</h3>
      <p class="text-muted">{{ $t('consoleMove.woo.passwordsText') }}</p>
    </template>
    <ImportUpload ref="upload" for-move @uploaded="emit('added', $event)" />
    <template v-if="source === 'Shopify' && isAdmin">
      <h3 class="mb-1 pt-2 font-semibold text-highlighted">{{ $t('consoleMove.shopify.address') }}</h3>
      <p class="text-muted">{{ $t('consoleMove.shopify.addressText') }}</p>
      <FetchForm ref="form" :source="source" :jobs="jobs" @fetched="emit('added', $event)" />
    </template>
  </div>
</template>
