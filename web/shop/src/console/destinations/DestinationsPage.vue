<script setup lang="ts">
import { computed, ref, shallowRef, useTemplateRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { WORLD } from '@/checkout/address/countries'
import { taxKindOf } from '@/checkout/shipping/destinations'
import { isZero } from '@/ui/money'
import { useSession } from '@/account/useSession'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import PageHead from '../parts/layout/PageHead.vue'
import ListPage from '../parts/lists/ListPage.vue'
import { useFilters } from '../parts/lists/useFilters'
import { usePercentText } from '../parts/values/usePercentText'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import VatSchemeSetting from '../taxes/VatSchemeSetting.vue'
import { DestinationTableQuery } from './documents'
import RemoveDestinationDialog from './RemoveDestinationDialog.vue'
import SetDestinationDialog from './SetDestinationDialog.vue'
import { useDestinationNames } from './useDestinationNames'
import ZoneMethods from './ZoneMethods.vue'
import { keyOf, zonesOf } from './zones'
import type { Zone } from './zones'

/** The shipping zones, each with its tax settings and shipping methods. */
const EVERY_MS = 10_000

const { can } = useSession()
const { t } = useI18n()
const percent = usePercentText()
const { nameOf, labelOf } = useDestinationNames()
const { data, error, fetching, refresh } = usePolledQuery({ query: DestinationTableQuery, variables: {} }, EVERY_MS)
const rows = computed(() => zonesOf(data.value?.destinations ?? []))

/** A shared method is listed once per country under one id, so the cache keeps only one of its countries. */
function methodsOf({ countries }: Zone) {
  const keys = countries.map(keyOf)
  const distinct = new Map(data.value?.shippingMethods.map((method) => [method.id, method]))
  return [...distinct.values()].filter(({ countryCode, price }) =>
    keys.includes(keyOf({ countryCode, shipping: price })),
  )
}

function taxText({ countries }: Zone) {
  const kind = countries.map(taxKindOf).find(Boolean)
  const rates = countries.map(({ taxPercent }) => taxPercent).sort((one, other) => Number(one) - Number(other))
  const range = new Set([...rates.slice(0, 1), ...rates.slice(-1)].map((rate) => percent(rate)))
  // A zone of 0 % charges tax only through the shop's tax rates.
  const source = rates.every(isZero) ? t('consoleDestinations.byRates') : [...range].join(' – ')
  return kind ? t(`consoleDestinations.taxKind.${kind}`, { percent: source }) : t('console.none')
}

const countriesText = ({ countries }: Zone) =>
  countries
    .map(({ countryCode, taxPercent }) => `${nameOf(countryCode)} ${percent(taxPercent)}`)
    .sort((one, other) => one.localeCompare(other))
    .join(' · ')

// A price list links here to add the zone that it lacks.
const { filters, retype } = useFilters('currency', 'countries')
const preset = computed(() => {
  const { currency, countries } = filters.value
  return /^[A-Z]{3}$/.test(currency)
    ? { currencyCode: currency, countryCodes: countries.split(',').filter((code) => WORLD.includes(code)) }
    : undefined
})

const warnings = shallowRef<string[]>([])
const notice = useTemplateRef('notice')
watch(notice, (element) => element?.scrollIntoView({ block: 'center' }))

const isSetting = ref(Boolean(preset.value) && can('SETTINGS_WRITE'))
/** The zone being edited; null for a new one. */
const changing = shallowRef<Zone | null>(null)
const removing = shallowRef<Zone | null>(null)

function set(row: Zone | null) {
  changing.value = row
  isSetting.value = true
}

function close() {
  isSetting.value = false
  removing.value = null
  if (preset.value) void retype({ currency: '', countries: '' })
}

function finish(zoneWarnings: string[] = []) {
  warnings.value = zoneWarnings
  return refresh()
}
</script>

<template>
  <PageHead :title="$t('console.destinations')" :text="$t('consoleDestinations.lead')">
    <SecondaryButton to="/console/taxes" icon="i-lucide-percent">
      {{ $t('consoleDestinations.toTaxes') }}
    </SecondaryButton>
    <UButton v-if="can('SETTINGS_WRITE')" icon="i-lucide-plus" :disabled="!data" @click="set(null)">
      {{ $t('consoleDestinations.new') }}
    </UButton>
  </PageHead>
  <div
    v-if="warnings.length > 0"
    ref="notice"
    role="alert"
    class="mb-6 max-w-2xl space-y-2 border-l-2 border-warning py-1 pl-4 text-sm"
  >
    <p v-for="warning in warnings" :key="warning">{{ warning }}</p>
    <UButton v-if="can('CATALOGUE_WRITE')" :to="{ name: 'console-price-lists' }" size="sm">
      {{ $t('consolePriceLists.title') }}
    </UButton>
  </div>
  <VatSchemeSetting v-if="rows.length > 0" />
  <ListPage
    :list="{ rows, error, fetching, refresh }"
    :empty="{ title: $t('consoleDestinations.empty.title'), text: $t('consoleDestinations.empty.text') }"
  >
    <section
      v-for="row in rows"
      :key="keyOf(row)"
      :aria-label="$t('consoleDestinations.zone', labelOf(row))"
      class="max-w-4xl border-t border-default py-5"
    >
      <div class="flex items-start justify-between gap-3">
        <div class="min-w-0">
          <h2 class="font-semibold text-highlighted">{{ $t('consoleDestinations.zone', labelOf(row)) }}</h2>
          <p class="mt-0.5 text-sm text-muted">
            {{ $t('consoleDestinations.tax') }}: {{ taxText(row) }} · {{ $t('consoleDestinations.shippingTax') }}:
            {{ $t(`consoleDestinations.shippingTaxes.${row.shippingTax}`) }}
          </p>
        </div>
        <div v-if="can('SETTINGS_WRITE')" class="flex shrink-0">
          <QuietButton
            icon="i-lucide-pencil"
            size="sm"
            :aria-label="$t('consoleDestinations.changeOf', labelOf(row))"
            @click="set(row)"
          />
          <QuietButton
            icon="i-lucide-trash-2"
            size="sm"
            :aria-label="$t('consoleDestinations.removeOf', labelOf(row))"
            @click="removing = row"
          />
        </div>
      </div>
      <details v-if="row.zoneId" class="text-sm text-muted">
        <summary class="w-fit cursor-pointer py-1">
          {{ $t('consoleDestinations.countries.count', row.countries.length) }}
        </summary>
        {{ countriesText(row) }}
      </details>
      <ZoneMethods :zone="row" :methods="methodsOf(row)" @changed="refresh" />
    </section>
  </ListPage>
  <SetDestinationDialog
    v-if="isSetting && data"
    :zones="rows"
    :zone="changing"
    :preset="preset"
    @saved="finish"
    @close="close"
  />
  <RemoveDestinationDialog v-if="removing" :zones="rows" :zone="removing" @done="finish" @close="close" />
</template>
