<script setup lang="ts">
import type { CombinedError } from '@urql/core'
import { useAsyncState } from '@vueuse/core'
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import FaultNotice from '@/ui/FaultNotice.vue'
import { digitsOfCurrency } from '@/ui/money'
import SelectField from '@/ui/SelectField.vue'
import { useFormat } from '@/ui/useFormat'
import FormDialog from '../../parts/dialogs/FormDialog.vue'
import FixedPricesNote from '../../priceLists/FixedPricesNote.vue'
import { useProductRules } from '../useProductRules'
import PricePreview from './PricePreview.vue'
import { PRICE_MODES, priceChanges, repricingProblem, ROUNDINGS } from './repricing'
import type { PriceChange, Repricing } from './repricing'
import { useSelection } from './useSelection'
import type { Selection } from './useSelection'

/** Calculates and previews new prices for all variants of the selected products. */
const props = defineProps<{ selection: Selection }>()
const emit = defineEmits<{ confirm: [changes: PriceChange[]] }>()
const { t } = useI18n()
const { number } = useFormat()
const translate = useProductRules()
const { variantsOf, readCount } = useSelection()
const fault = ref<CombinedError>()
const {
  state: variants,
  isReady,
  isLoading,
  execute,
} = useAsyncState(() => variantsOf(props.selection), [], {
  onError: (error) => (fault.value = error as CombinedError),
})

const form = ref<Repricing>({ mode: 'decrease', amount: '', rounding: 'none' })
const optionsOf = (key: string, values: readonly string[]) =>
  values.map((value) => ({ value, text: t(`consoleProducts.bulk.${key}.${value}`) }))
const currencies = computed(() => [...new Set(variants.value.map(({ price }) => price.currencyCode))])
const problem = computed(() => repricingProblem(form.value, currencies.value))
const changes = computed(() => (problem.value ? [] : priceChanges(variants.value, form.value)))
</script>

<template>
  <FormDialog
    :title="$t('consoleProducts.bulk.price.action')"
    :text="$t('consoleProducts.bulk.price.text')"
    :confirm="$t('consoleProducts.bulk.price.action')"
    :disabled="changes.length === 0"
    :submit="() => emit('confirm', changes)"
  >
    <FixedPricesNote />
    <SelectField
      :model-value="form.mode"
      :label="$t('consoleProducts.bulk.mode')"
      :options="optionsOf('modes', PRICE_MODES)"
      @update:model-value="form.mode = $event as Repricing['mode']"
    />
    <div class="grid grid-cols-2 gap-3">
      <UFormField
        :label="
          form.mode === 'set'
            ? $t('consoleProducts.bulk.newPrice', { currency: currencies[0] ?? '…' })
            : $t('consoleProducts.bulk.percent')
        "
        :error="form.amount && problem ? translate([problem])[0]?.message : undefined"
      >
        <UInput v-model="form.amount" inputmode="decimal" class="w-full" autocomplete="off" />
      </UFormField>
      <SelectField
        v-if="form.mode !== 'set' && currencies.some((code) => digitsOfCurrency(code) > 0)"
        :model-value="form.rounding"
        :label="$t('consoleProducts.bulk.rounding')"
        :options="optionsOf('roundings', ROUNDINGS)"
        @update:model-value="form.rounding = $event as Repricing['rounding']"
      />
    </div>
    <p role="status" class="text-sm text-toned">
      <template v-if="isLoading">{{ $t('consoleProducts.bulk.reading', { n: number(readCount) }) }}</template>
      <template v-else-if="isReady && problem">
        {{ $t('consoleProducts.bulk.affects', { n: number(variants.length) }, variants.length) }}
      </template>
      <template v-else-if="isReady">
        {{ $t('consoleProducts.preview.count', { n: number(changes.length), total: number(variants.length) }) }}
      </template>
    </p>
    <FaultNotice v-if="fault && !isReady && !isLoading" :fault="fault" @retry="execute()" />
    <PricePreview v-if="changes.length > 0" :changes="changes" />
  </FormDialog>
</template>
