<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import SelectField from '@/ui/SelectField.vue'
import { useCurrencies } from '../products/useProducts'
import type { Kind, Settings } from './documents'

/** The facts that a file does not state about itself. */
const props = defineProps<{ settings: Settings; kind: Kind | 'COUNT' }>()
const emit = defineEmits<{ change: [changes: Partial<Settings>] }>()
const { t } = useI18n()
const { currencies } = useCurrencies()

const SWITCHES: Partial<Record<Kind | 'COUNT', ('downloadImages' | 'keepEdits' | 'resetStock')[]>> = {
  PRODUCTS: ['downloadImages', 'keepEdits', 'resetStock'],
  INVENTORY: ['resetStock'],
  CONTENT: ['downloadImages'],
}

const ENCODINGS = [
  'UTF-8',
  'windows-1252',
  'windows-1250',
  'windows-1251',
  'windows-1253',
  'windows-1254',
  'windows-1255',
  'windows-1256',
  'windows-1257',
  'ISO-8859-2',
  'ISO-8859-15',
  'macintosh',
  'Shift_JIS',
  'GBK',
  'Big5',
  'EUC-KR',
]

/** The default, then the values, including one that was chosen on the command line. */
function choices(defaultText: string, values: readonly string[], chosen: string | null) {
  const all = new Set([...values, ...(chosen ? [chosen] : [])])
  return [{ value: '', text: defaultText }, ...[...all].map((value) => ({ value, text: value }))]
}

const hasAmounts = computed(() => ['PRODUCTS', 'ORDERS', 'DISCOUNTS'].includes(props.kind))
const currencyOptions = computed(() =>
  choices(t('consoleImports.settings.shopCurrency'), currencies.value, props.settings.currencyCode),
)
const encodingOptions = computed(() => choices(t('consoleImports.settings.detect'), ENCODINGS, props.settings.encoding))
const separatorOptions = computed(() => [
  { value: '', text: t('consoleImports.settings.detect') },
  { value: 'POINT', text: t('consoleImports.settings.point') },
  { value: 'COMMA', text: t('consoleImports.settings.comma') },
])
</script>

<template>
  <div class="max-w-2xl space-y-4">
    <div v-if="kind !== 'SETTINGS' && kind !== 'CONTENT'" class="grid gap-3 sm:grid-cols-3">
      <SelectField
        v-if="hasAmounts"
        :model-value="settings.currencyCode ?? ''"
        :label="$t('consoleImports.settings.currency')"
        :options="currencyOptions"
        @update:model-value="emit('change', { currencyCode: $event || null })"
      />
      <SelectField
        v-if="hasAmounts"
        :model-value="settings.decimalSeparator ?? ''"
        :label="$t('consoleImports.settings.separator')"
        :options="separatorOptions"
        @update:model-value="emit('change', { decimalSeparator: ($event || null) as Settings['decimalSeparator'] })"
      />
      <SelectField
        :model-value="settings.encoding ?? ''"
        :label="$t('consoleImports.settings.encoding')"
        :options="encodingOptions"
        @update:model-value="emit('change', { encoding: $event || null })"
      />
    </div>
    <p v-if="kind === 'PRODUCTS'" class="text-sm text-muted">{{ $t('consoleImports.settings.tax') }}</p>
    <UCheckbox
      v-for="name in SWITCHES[kind]"
      :key="name"
      :model-value="settings[name]"
      :label="$t(`consoleImports.settings.${name}`)"
      :description="$t(`consoleImports.settings.${name}Help`)"
      @update:model-value="emit('change', { [name]: $event === true })"
    />
  </div>
</template>
