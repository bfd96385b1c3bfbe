<script setup lang="ts">
import { computed, reactive, ref, useTemplateRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAction } from '@/graphql/useAction'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import LocationSelect from '../afterSale/LocationSelect.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { splitErrors, useProblemTexts } from '../parts/forms/problems'
import { useFields } from '../parts/forms/useFields'
import { CreateShippingMethodMutation, UpdateShippingMethodMutation } from './documents'
import { methodFormOf, methodInputOf, methodProblemsOf } from './methodForm'
import type { Method } from './methodForm'
import PlaceFields from './PlaceFields.vue'
import PlaceGaps from './PlaceGaps.vue'
import { avoids, exclusionsOf, isLimited } from './places'
import SurchargeFields from './SurchargeFields.vue'
import { amountsOf, surchargeFormOf, surchargeProblemsOf, surchargesOf } from './surchargeForm'
import { useDestinationNames } from './useDestinationNames'
import { useZonePlaces } from './useZonePlaces'
import type { Zone } from './zones'

/** Edits a shipping method, or adds one to the zone. */
const props = defineProps<{ zone: Zone; method: Method | null; methods: readonly Method[] }>()

const LIMITS = ['minWeightGrams', 'maxWeightGrams', 'minSubtotal', 'maxSubtotal'] as const
const PLACE = { regionCode: 'pickupRegion', postalCode: 'pickupPostalCode', city: 'pickupCity' } as const

const { t, locale } = useI18n()
const { labelOf, options: zones } = useDestinationNames()
const translate = useProblemTexts('consoleDestinations')
const creation = useAction(CreateShippingMethodMutation)
const update = useAction(UpdateShippingMethodMutation)
/** A new method has an id once it is saved, so that a retry for the other methods does not add it again. */
const id = ref(props.method?.id)
const action = computed(() => (id.value ? update : creation))
const { textOf } = useZonePlaces(() => props.zone)

const form = reactive(methodFormOf(props.method, locale.value))
const field = useFields(form, 'consoleDestinations.method')
const surcharges = ref(surchargeFormOf(props.method?.surcharges, locale.value))
const state = computed(() => ({ ...form, ...amountsOf(surcharges.value), regions: '', excludedRegions: '' }))
const currency = computed(() => props.zone.shipping.currencyCode)
const isDefault = computed(() => props.method?.isDefault ?? false)
const kinds = computed(() =>
  ['delivery', 'pickup'].map((value) => ({ value, label: t(`consoleDestinations.method.${value}`) })),
)
const places = computed(() => [
  { value: '', text: t('consoleDestinations.method.atSeller') },
  ...zones.value.filter(({ value }) => value),
])
/** The form's name for a field of the input. */
const inForm = (field: readonly string[] | null) =>
  field?.[0] === 'pickupPlace'
    ? [Object.entries(PLACE).find(([name]) => name === field[1])?.[1] ?? 'pickupPlace']
    : field && [...field]
const errors = computed(() =>
  splitErrors(
    action.value.userErrors.value.map((error) => ({ ...error, field: inForm(error.field) })),
    Object.keys(form).filter((name) => name !== 'locationId'),
  ),
)

const entered = computed(() => methodInputOf(form, currency.value))
const others = computed(() => props.methods.filter((other) => other.id !== id.value && !other.pickup))
const ticked = reactive<Record<string, boolean>>({})
const undercuts = (method: { price?: { amount: string } | null; freeFrom?: unknown }, other: typeof method) =>
  Number(method.freeFrom ? 0 : method.price?.amount) < Number(other.price?.amount)

/** The limited methods in whose places this one would be offered too. */
const overlapped = computed(() =>
  isLimited(entered.value) || entered.value.pickup
    ? []
    : others.value.filter((it) => isLimited(it) && !avoids(entered.value, it)),
)
/** By default, a method that becomes the cheaper one leaves the places that other methods leave. */
function isLeft(limited: Method) {
  const isNewlyCheaper = undercuts(entered.value, limited) && !(props.method && undercuts(props.method, limited))
  return ticked[limited.id] ?? (isNewlyCheaper && others.value.some((it) => avoids(it, limited)))
}
const input = computed(() =>
  overlapped.value
    .filter(isLeft)
    .reduce((method, limited) => ({ ...method, ...exclusionsOf(method, null, limited, []) }), entered.value),
)
/** The methods that customers in this method's places could choose instead. */
const rivals = computed(() =>
  isLimited(input.value) && !input.value.pickup ? others.value.filter((it) => !isLimited(it)) : [],
)

/** By default, saved exclusions follow this method's places, and new places are closed to cheaper methods. */
function isClosed(other: Method) {
  const isCheaper = undercuts(other, input.value)
  return ticked[other.id] ?? (props.method && isLimited(props.method) ? avoids(other, props.method) : isCheaper)
}

/** The other methods with the exclusions that saving gives them. */
const planned = computed(() =>
  others.value.map((other) => {
    const dropped =
      props.method && !isLimited(other) && !props.method.pickup && avoids(other, props.method) ? props.method : null
    const added = rivals.value.includes(other) && isClosed(other) ? input.value : null
    return { ...other, ...exclusionsOf(other, dropped, added, others.value) }
  }),
)

const hadPlaces = Boolean(isLimited(input.value) || form.excludedRegions.length || form.excludedPostalCodes)
const limits = useTemplateRef('limits')
const surchargeDetails = useTemplateRef('surchargeDetails')
const hadLimits = LIMITS.some((name) => form[name] !== '')

// Pickup is usually free.
watch(
  () => form.kind,
  (kind) => {
    if (kind === 'pickup') form.price ||= '0'
  },
)

function rules() {
  const problems = methodProblemsOf(form, currency.value, isDefault.value)
  if (limits.value && problems.some(({ name }) => LIMITS.some((limit) => limit === name))) limits.value.open = true
  const ofSurcharges = surchargeProblemsOf(surcharges.value, currency.value)
  if (surchargeDetails.value && ofSurcharges.length > 0) surchargeDetails.value.open = true
  return translate([...problems, ...ofSurcharges])
}

async function submit() {
  const { name, price, ...rest } = { ...input.value, surcharges: surchargesOf(surcharges.value, currency.value) }
  if (!price) return
  const changed = planned.value.filter((plan, at) => JSON.stringify(plan) !== JSON.stringify(others.value[at]))
  const payload = id.value
    ? await update.run({ id: id.value, name, price, ...rest })
    : await creation.run({ countryCode: props.zone.countryCode, name: name ?? '', price, ...rest })
  if (!payload) return
  id.value ??= creation.payload.value?.shippingMethod?.id
  for (const { id, excludedRegions, excludedPostalCodes } of changed) {
    if (!(await update.run({ id, excludedRegions, excludedPostalCodes }))) return
  }
  return true
}
</script>

<template>
  <FormDialog
    :title="$t(method ? 'consoleDestinations.method.edit' : 'consoleDestinations.method.add')"
    :text="$t('consoleDestinations.method.text', labelOf(zone))"
    :confirm="$t('console.save')"
    :success="$t('consoleDestinations.method.saved')"
    width="lg"
    :fields="{ state, domain: 'console', errors: errors.atFields, rules }"
    :errors="errors.general"
    :action="action"
    :submit="submit"
  >
    <URadioGroup
      v-if="!isDefault"
      v-model="form.kind"
      :legend="$t('consoleDestinations.method.kind')"
      :items="kinds"
      orientation="horizontal"
    />
    <TextField v-bind="field('name')" :optional="isDefault" autocomplete="off" />
    <div class="grid items-start gap-3 sm:grid-cols-2">
      <TextField
        v-bind="field('price')"
        :label="$t('consoleDestinations.method.priceIn', { currency })"
        inputmode="decimal"
        autocomplete="off"
      />
      <TextField
        v-bind="field('freeFrom')"
        :label="$t('consoleDestinations.freeFrom')"
        optional
        inputmode="decimal"
        autocomplete="off"
      />
      <TextField v-bind="field('minDays')" optional inputmode="numeric" autocomplete="off" />
      <TextField v-bind="field('maxDays')" optional inputmode="numeric" autocomplete="off" />
    </div>
    <UFormField
      name="description"
      :label="$t(`consoleDestinations.method.description.${form.kind}`)"
      :help="$t(`consoleDestinations.method.descriptionHelp.${form.kind}`)"
      :hint="$t('ui.optional')"
    >
      <UTextarea v-model="form.description" :rows="2" class="w-full" />
    </UFormField>
    <template v-if="form.kind === 'pickup'">
      <LocationSelect v-model="form.locationId" :label="$t('consoleDestinations.method.location')" />
      <SelectField
        v-model="form.pickupCountry"
        :label="$t('consoleDestinations.method.pickupCountry')"
        :options="places"
      />
      <div v-if="form.pickupCountry" class="grid items-start gap-3 sm:grid-cols-3">
        <TextField
          v-for="name in PLACE"
          :key="name"
          v-model="form[name]"
          :name="name"
          :label="$t(`consoleDestinations.method.${name}`)"
          autocomplete="off"
        />
      </div>
    </template>
    <UCheckbox
      v-for="limited in overlapped"
      :key="limited.id"
      :model-value="isLeft(limited)"
      :label="$t('consoleDestinations.places.leave', [limited.name ?? $t('consoleDestinations.method.standard')])"
      @update:model-value="ticked[limited.id] = $event === true"
    />
    <details :open="hadPlaces" class="open:space-y-3">
      <summary class="w-fit cursor-pointer py-1 text-sm font-medium text-highlighted">
        {{ $t('consoleDestinations.places.title') }}
      </summary>
      <p class="text-sm text-muted">
        {{ $t(`consoleDestinations.places.${zone.countries[1] || !zone.countryCode ? 'shared' : 'help'}`) }}
      </p>
      <PlaceFields :model-value="form" :zone list="regions" codes="postalCodes" />
      <UCheckbox
        v-for="other in rivals"
        :key="other.id"
        :model-value="isClosed(other)"
        :label="$t('consoleDestinations.places.close', [other.name ?? $t('consoleDestinations.method.standard')])"
        @update:model-value="ticked[other.id] = $event === true"
      />
      <PlaceFields :model-value="form" :zone list="excludedRegions" codes="excludedPostalCodes" />
      <PlaceGaps :methods="[...planned, input]" :text-of />
    </details>
    <details ref="surchargeDetails" :open="Boolean(method?.surcharges)">
      <summary class="w-fit cursor-pointer py-1 text-sm font-medium text-highlighted">
        {{ $t('consoleDestinations.surcharges.title') }}
      </summary>
      <SurchargeFields v-model="surcharges" :currency="currency" />
    </details>
    <details ref="limits" :open="hadLimits">
      <summary class="w-fit cursor-pointer py-1 text-sm font-medium text-highlighted">
        {{ $t('consoleDestinations.method.limits') }}
      </summary>
      <p class="mt-2 text-sm text-muted">{{ $t('consoleDestinations.method.limitsHelp') }}</p>
      <div class="mt-3 grid items-start gap-3 sm:grid-cols-2">
        <TextField
          v-for="name in LIMITS"
          :key="name"
          v-model="form[name]"
          :name="name"
          :label="$t(`consoleDestinations.method.${name}`, { currency })"
          inputmode="decimal"
          autocomplete="off"
        />
      </div>
    </details>
  </FormDialog>
</template>
