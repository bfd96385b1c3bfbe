<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { WORLD, countryOptions } from '@/checkout/address/countries'
import SelectField from '@/ui/SelectField.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import IconButton from '../parts/lists/IconButton.vue'
import { readTaxRate } from '../parts/forms/numbers'
import type { DestinationForm } from './destinationForm'
import { useDestinationNames } from './useDestinationNames'

/** The countries of a zone, each with its tax rate. `taken` are those of other zones. */
const props = defineProps<{ taken: readonly string[]; leftOut: readonly string[] }>()
const emit = defineEmits<{ add: [codes: string[]] }>()
const form = defineModel<DestinationForm>('form', { required: true })
const { t, locale } = useI18n()
const { summaryOf } = useDestinationNames()
const picked = ref('')

const chosen = computed(() => countryOptions(Object.keys(form.value.rates), locale.value))
const others = computed(() => [
  { value: '', text: t('consoleSettings.countries.choose') },
  ...countryOptions(
    WORLD.filter((code) => !(code in form.value.rates)),
    locale.value,
  ),
])
const moved = computed(() => props.taken.filter((code) => code in form.value.rates))
const kept = computed(() => props.taken.filter((code) => props.leftOut.includes(code)))
const isWrong = (code: string) => !form.value.hasOneRate && readTaxRate(form.value.rates[code] ?? '') === null

/** Leaving the select also adds its country, which saving would otherwise ignore. */
function add() {
  if (picked.value) emit('add', [picked.value])
  picked.value = ''
}

function remove(removed: string) {
  form.value.rates = Object.fromEntries(Object.entries(form.value.rates).filter(([code]) => code !== removed))
}
</script>

<template>
  <fieldset class="min-w-0 space-y-3 text-sm">
    <legend class="mb-1 font-medium text-default">{{ $t('consoleDestinations.countries.title') }}</legend>
    <ul class="gap-x-5 sm:columns-3">
      <li v-for="{ value, text } in chosen" :key="value" class="flex break-inside-avoid items-center gap-1">
        <span class="min-w-0 flex-1 wrap-anywhere">{{ text }}</span>
        <label v-if="!form.hasOneRate" class="whitespace-nowrap text-muted">
          <input
            v-model="form.rates[value]"
            :aria-label="$t('consoleDestinations.countries.rateOf', { country: text })"
            :aria-invalid="isWrong(value)"
            inputmode="decimal"
            autocomplete="off"
            class="h-7 w-12 rounded-md border border-accented px-1.5 text-right text-highlighted aria-[invalid=true]:border-error"
          />
          %
        </label>
        <IconButton icon="i-lucide-x" :label="$t('console.list.remove', { name: text })" @click="remove(value)" />
      </li>
    </ul>
    <p v-if="chosen.some(({ value }) => isWrong(value))" role="alert" class="text-error">
      {{ $t('consoleDestinations.wrongPercent') }}
    </p>
    <p v-if="kept.length > 0" class="text-muted">
      {{ $t('consoleDestinations.countries.kept', { countries: summaryOf(kept) }) }}
    </p>
    <p v-if="moved.length > 0" role="alert" class="text-warning">
      {{ $t('consoleDestinations.countries.moved', { countries: summaryOf(moved) }) }}
    </p>
    <div class="flex gap-2">
      <SelectField
        v-model="picked"
        :label="$t('consoleDestinations.countries.add')"
        :options="others"
        label-hidden
        class="min-w-0"
        @focusout="add"
      />
      <SecondaryButton @click="add">{{ $t('consoleSettings.countries.add') }}</SecondaryButton>
    </div>
    <UCheckbox
      v-model="form.hasOneRate"
      :label="$t('consoleDestinations.countries.oneRate')"
      :description="$t('consoleDestinations.countries.oneRateHelp')"
    />
  </fieldset>
</template>
