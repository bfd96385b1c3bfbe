<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import FaultNotice from '@/ui/FaultNotice.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import PageHead from '../parts/layout/PageHead.vue'
import PriceListEditor from './PriceListEditor.vue'
import { PURPOSES } from './priceListForm'
import { usePriceLists } from './usePriceLists'

/** A new price list, `?for=` a purpose or duplicated `?from=` another list. */
const { query } = useRoute()
const { lists, error, refresh } = usePriceLists()

const purpose = query.from ? undefined : (PURPOSES.find((known) => known === query.for) ?? 'sale')
const original = computed(() => lists.value?.find(({ id }) => id === query.from))
const texts = `consolePriceLists.new.${purpose ?? 'duplicate'}`
</script>

<template>
  <PageHead
    :title="$t(`${texts}.title`)"
    :text="$t(`${texts}.text`)"
    :up="{ to: { name: 'console-price-lists' }, text: $t('consolePriceLists.title') }"
  />
  <PriceListEditor v-if="purpose || original" :purpose="purpose" :original="original" />
  <FaultNotice v-else-if="error" :fault="error" @retry="refresh" />
  <p v-else-if="lists" class="border-t border-default py-10 text-muted">
    {{ $t('console.errors.PRICE_LIST_NOT_FOUND') }}
  </p>
  <LoadingLines v-else :count="8" />
</template>
