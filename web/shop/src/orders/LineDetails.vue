<script setup lang="ts">
import NamedText from '@/catalog/NamedText.vue'
import type { MetadataItem } from '@/ui/metadata'
import MetadataList from '@/ui/MetadataList.vue'
import { contentsText } from './lineName'
import type { BundlePart } from './lineName'

interface Line {
  components?: readonly BundlePart[]
  metadata?: readonly MetadataItem[]
  finalSale?: boolean
}

/** Everything below the name of a cart's or an order's line. `explained` spells out what a final sale means. */
defineProps<{ line?: Line; explained?: boolean }>()
</script>

<template>
  <div v-if="line?.components?.length || line?.metadata?.length || line?.finalSale" class="text-sm text-muted">
    <p v-if="line.components?.length" class="wrap-anywhere">
      <NamedText message="catalog.product.eachContains" :name="contentsText(line.components)" />
    </p>
    <MetadataList :entries="line.metadata ?? []" />
    <p v-if="line.finalSale" class="text-toned">
      {{ $t(explained ? 'catalog.product.finalSale' : 'catalog.product.finalSaleLabel') }}
    </p>
  </div>
</template>
