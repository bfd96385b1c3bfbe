<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import SelectField from '@/ui/SelectField.vue'
import { useSession } from '@/account/useSession'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import ListPage from '../parts/lists/ListPage.vue'
import { useFilters } from '../parts/lists/useFilters'
import { useList } from '../parts/lists/useList'
import { usePercentText } from '../parts/values/usePercentText'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import { RemoveTaxRateMutation, TaxRatesQuery } from './documents'
import ImportTaxRatesDialog from './ImportTaxRatesDialog.vue'
import MessageList from './MessageList.vue'
import SetTaxRateDialog from './SetTaxRateDialog.vue'
import type { TaxRate } from './taxRateForm'
import { useTaxNames } from './useTaxNames'

/** The tax rates, with the dialogs that change them. */
const EVERY_MS = 30_000

const { can } = useSession()
const { t } = useI18n()
const toast = useToast()
const percentText = usePercentText()
const { countries, countryOf, areaOf, nameOf } = useTaxNames()
const { filters, paging, picked } = useFilters('country')
const variables = () => ({ after: paging.after, countryCode: filters.value.country || null })
const list = useList(usePolledQuery({ query: TaxRatesQuery, variables }, EVERY_MS), (data) => data.taxRates)

const countryChoices = computed(() => [
  { value: '', text: t('consoleTaxes.allRates') },
  { value: '*', text: t('consoleTaxes.withoutCountry') },
  ...countries.value,
])
const columns = computed(() => [
  { id: 'place', header: t('consoleTaxes.place') },
  { id: 'taxClass', header: t('consoleTaxes.taxClass') },
  { id: 'percent', header: t('consoleTaxes.rate'), numeric: true },
  { id: 'name', header: t('consoleTaxes.name'), class: 'max-sm:hidden' },
  { id: 'priority', header: t('consoleTaxes.priority'), numeric: true, class: 'max-md:hidden' },
  { id: 'shipping', header: t('consoleTaxes.shipping'), class: 'max-md:hidden' },
  { id: 'actions', header: t('consoleTaxes.actions'), hideHeader: true, class: 'w-0', hidden: !can('SETTINGS_WRITE') },
])

const dialog = ref<'set' | 'remove' | 'import' | null>(null)
const selected = shallowRef<TaxRate | null>(null)
const removal = useAction(RemoveTaxRateMutation)
/** The warnings of the last change. */
const warnings = shallowRef<readonly string[]>([])

function open(name: typeof dialog.value, rate: TaxRate | null = null) {
  selected.value = rate
  dialog.value = name
}

function finish(title: string, newWarnings: readonly string[] = []) {
  toast.add({ title, icon: 'i-lucide-check' })
  warnings.value = newWarnings
  dialog.value = null
  void list.refresh()
}
</script>

<template>
  <div class="mb-4 flex flex-wrap items-center gap-2">
    <SelectField
      v-model="picked.country"
      :label="$t('consoleTaxes.filter')"
      label-hidden
      :options="countryChoices"
      class="mr-auto w-56"
    />
    <SecondaryButton v-if="can('SETTINGS_WRITE')" icon="i-lucide-file-spreadsheet" @click="open('import')">
      {{ $t('consoleTaxes.import.open') }}
    </SecondaryButton>
    <UButton v-if="can('SETTINGS_WRITE')" icon="i-lucide-plus" @click="open('set')">
      {{ $t('consoleTaxes.new') }}
    </UButton>
  </div>
  <div role="status">
    <div v-if="warnings.length > 0" class="mb-4 border-l-2 border-warning py-1 pl-4 text-sm">
      <p class="font-medium text-highlighted">{{ $t('consoleTaxes.warnings') }}</p>
      <MessageList :messages="warnings" :label="$t('consoleTaxes.warnings')" />
    </div>
  </div>
  <ListPage
    :list="list"
    :paging="paging"
    :columns="columns"
    :label="$t('consoleTaxes.rates')"
    :empty="{ title: $t('consoleTaxes.empty.title'), text: $t('consoleTaxes.empty.text') }"
  >
    <template #place="{ row }">
      <span class="font-medium whitespace-normal text-highlighted">{{ countryOf(row.countryCode) }}</span>
      <span class="block whitespace-normal text-muted">{{ areaOf(row) }}</span>
    </template>
    <template #taxClass="{ row }">{{ row.taxClass }}</template>
    <template #percent="{ row }">{{ percentText(row.percent) }}</template>
    <template #name="{ row }">
      <span class="whitespace-normal">{{ row.name ?? '–' }}</span>
    </template>
    <template #priority="{ row }">{{ row.priority }}</template>
    <template #shipping="{ row }">
      {{ row.taxesShipping ? $t('consoleTaxes.taxed') : $t('consoleTaxes.untaxed') }}
    </template>
    <template #actions="{ row }">
      <div class="flex">
        <QuietButton
          icon="i-lucide-pencil"
          size="sm"
          :aria-label="$t('consoleTaxes.editOf', { rate: nameOf(row) })"
          @click="open('set', row)"
        />
        <QuietButton
          icon="i-lucide-trash-2"
          size="sm"
          :aria-label="$t('consoleTaxes.removeOf', { rate: nameOf(row) })"
          @click="open('remove', row)"
        />
      </div>
    </template>
  </ListPage>
  <SetTaxRateDialog
    v-if="dialog === 'set'"
    :rate="selected"
    :country="filters.country"
    @done="finish"
    @close="dialog = null"
  />
  <FormDialog
    v-if="dialog === 'remove' && selected"
    :title="$t('consoleTaxes.removeOf', { rate: nameOf(selected) })"
    :text="$t('consoleTaxes.remove.text')"
    :confirm="$t('consoleTaxes.remove.action')"
    destructive
    :action="removal"
    :submit="() => selected && removal.run({ id: selected.id })"
    @done="finish($t('consoleTaxes.remove.done'))"
    @close="dialog = null"
  />
  <ImportTaxRatesDialog v-if="dialog === 'import'" @done="finish" @close="dialog = null" />
</template>
