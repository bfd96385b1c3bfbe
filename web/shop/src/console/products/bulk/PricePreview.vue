<script setup lang="ts">
import { computed, ref } from 'vue'
import { useCatalogLanguage } from '@/catalog/useCatalogLanguage'
import MoneyText from '@/ui/MoneyText.vue'
import type { PriceChange } from './repricing'

const props = defineProps<{ changes: readonly PriceChange[] }>()
const catalogLanguage = useCatalogLanguage()

const STEP = 100
const shown = ref(STEP)
const endedSales = computed(() => props.changes.filter(({ endsSale }) => endsSale).length)
</script>

<template>
  <div
    role="region"
    tabindex="0"
    :aria-label="$t('consoleProducts.preview.title')"
    class="max-h-56 overflow-y-auto rounded-md border border-default px-3"
  >
    <table class="w-full text-right text-sm">
      <thead class="sticky top-0 bg-default text-xs text-muted">
        <tr class="*:py-2 *:font-medium">
          <th class="text-left">{{ $t('consoleProducts.product') }}</th>
          <th>{{ $t('consoleProducts.preview.before') }}</th>
          <th>{{ $t('consoleProducts.preview.after') }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="{ variant, price } in changes.slice(0, shown)" :key="variant.id" class="border-t border-muted">
          <td :lang="catalogLanguage" class="py-1.5 text-left [overflow-wrap:anywhere]">{{ variant.name }}</td>
          <td class="pl-3 text-muted"><MoneyText :value="variant.price" /></td>
          <td class="pl-3 font-medium text-highlighted"><MoneyText :value="price" /></td>
        </tr>
      </tbody>
    </table>
    <UButton v-if="changes.length > shown" variant="link" block @click="shown += STEP">
      {{ $t('consoleProducts.preview.more') }}
    </UButton>
  </div>
  <p v-if="endedSales > 0" class="text-sm text-toned">{{ $t('consoleProducts.preview.endsSale', endedSales) }}</p>
</template>
