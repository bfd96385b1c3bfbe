<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { taxKindOf } from '@/checkout/destinations'
import FaultNotice from '@/ui/FaultNotice.vue'
import { useSession } from '@/account/useSession'
import LoadingLines from '../parts/LoadingLines.vue'
import PageHead from '../parts/PageHead.vue'
import { usePercentText } from '../parts/usePercentText'
import { usePolledQuery } from '../parts/usePolledQuery'
import { keyOf } from './destinationForm'
import { DestinationTableQuery } from './documents'
import type { Zone } from './methodForm'
import RemoveDestinationDialog from './RemoveDestinationDialog.vue'
import SetDestinationDialog from './SetDestinationDialog.vue'
import { useDestinationNames } from './useDestinationNames'
import ZoneMethods from './ZoneMethods.vue'

/** The shipping zones, each with its tax settings and shipping methods. */
const EVERY_MS = 10_000

const { can } = useSession()
const { t } = useI18n()
const percent = usePercentText()
const { nameOf } = useDestinationNames()
const { data, error, refresh } = usePolledQuery({ query: DestinationTableQuery, variables: {} }, EVERY_MS)
const rows = computed(() => data.value?.destinations ?? [])

const methodsOf = (zone: Zone) =>
  data.value?.shippingMethods.filter(({ countryCode, price }) => keyOf({ countryCode, shipping: price }) === keyOf(zone)) ?? []

function taxText(row: Zone) {
  const kind = taxKindOf(row)
  return kind ? t(`consoleDestinations.taxKind.${kind}`, { percent: percent(row.taxPercent) }) : t('console.none')
}

const isSetting = ref(false)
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
}

function finish() {
  close()
  return refresh()
}

/** A country can have one zone per currency. */
const labelOf = ({ countryCode, shipping }: Zone) => ({ country: nameOf(countryCode), currency: shipping.currencyCode })
</script>

<template>
  <PageHead :title="$t('console.destinations')" :text="$t('consoleDestinations.lead')">
    <UButton to="/console/taxes" color="neutral" variant="outline" icon="i-lucide-percent">{{ $t('consoleDestinations.toTaxes') }}</UButton>
    <UButton v-if="can('SETTINGS_WRITE')" icon="i-lucide-plus" :disabled="!data" @click="set(null)">{{ $t('consoleDestinations.new') }}</UButton>
  </PageHead>
  <FaultNotice v-if="error && rows.length === 0" :fault="error" @retry="refresh" />
  <LoadingLines v-else-if="!data" :count="6" />
  <div v-else-if="rows.length === 0" class="border-t border-default py-10">
    <p class="font-semibold text-highlighted">{{ $t('consoleDestinations.empty.title') }}</p>
    <p class="mt-1 max-w-prose text-sm text-muted">{{ $t('consoleDestinations.empty.text') }}</p>
  </div>
  <section v-for="row in rows" :key="keyOf(row)" :aria-label="$t('consoleDestinations.zone', labelOf(row))" class="max-w-4xl border-t border-default py-5">
    <div class="flex items-start justify-between gap-3">
      <div class="min-w-0">
        <h2 class="font-semibold text-highlighted">{{ $t('consoleDestinations.zone', labelOf(row)) }}</h2>
        <p class="mt-0.5 text-sm text-muted">
          {{ $t('consoleDestinations.tax') }}: {{ taxText(row) }} ·
          {{ $t('consoleDestinations.shippingTax') }}: {{ $t(`consoleDestinations.shippingTaxes.${row.shippingTax}`) }}
        </p>
      </div>
      <div v-if="can('SETTINGS_WRITE')" class="flex shrink-0">
        <UButton icon="i-lucide-pencil" color="neutral" variant="ghost" size="sm" :aria-label="$t('consoleDestinations.changeOf', labelOf(row))" @click="set(row)" />
        <UButton icon="i-lucide-trash-2" color="neutral" variant="ghost" size="sm" :aria-label="$t('consoleDestinations.removeOf', labelOf(row))" @click="removing = row" />
      </div>
    </div>
    <ZoneMethods :zone="row" :methods="methodsOf(row)" @changed="refresh" />
  </section>
  <SetDestinationDialog v-if="isSetting" :destinations="rows" :destination="changing" @done="finish" @close="close" />
  <RemoveDestinationDialog v-if="removing" :destinations="rows" :destination="removing" @done="finish" @close="close" />
</template>
