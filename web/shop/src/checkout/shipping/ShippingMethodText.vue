<script setup lang="ts">
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import type { ChosenShipping } from '../prices/breakdown'
import { useShippingText } from './useShippingText'

/** A shipping method's name, estimate and description, such as a pickup address. */
defineProps<{ method: ChosenShipping }>()
const catalogLanguage = useCatalogLanguage()
const { nameOf, estimateOf } = useShippingText()
</script>

<template>
  <div class="[overflow-wrap:anywhere]">
    <p :lang="method.name ? catalogLanguage : undefined">{{ nameOf(method) }}</p>
    <p v-if="estimateOf(method)" class="text-sm text-muted">{{ estimateOf(method) }}</p>
    <p v-if="method.description" :lang="catalogLanguage" class="text-sm whitespace-pre-line text-muted">
      {{ method.description }}
    </p>
  </div>
</template>
