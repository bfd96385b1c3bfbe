<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import SelectField from '@/ui/SelectField.vue'
import SecondaryButton from '../../parts/buttons/SecondaryButton.vue'
import IconButton from '../../parts/lists/IconButton.vue'
import FoldedSection from '../FoldedSection.vue'
import { useFormPart } from '../useFormParts'
import { InputsQuery, SetInputsMutation } from './documents'
import { inputOf, rowOf } from './inputForm'
import type { Input, Row } from './inputForm'

/** The inputs that shoppers fill in for the product of the variant `id`, or a new one. Those of a gift card are free. */
const props = defineProps<{ id?: string; currency: string; giftCard: boolean }>()
const finalSale = defineModel<boolean>('finalSale')
const { t, locale } = useI18n()
const { run, userErrors, fault } = useAction(SetInputsMutation)
const { data, error, executeQuery } = useQuery({
  query: InputsQuery,
  variables: computed(() => ({ id: props.id ?? '' })),
  pause: !props.id,
  requestPolicy: 'network-only',
})
const text = (name: string) => t(`consoleProducts.inputs.${name}`, { currency: props.currency })
const types = ['TEXT', 'NUMBER', 'BOOLEAN', 'DATE', 'CHOICE'].map((value) => ({ value, text: text(`types.${value}`) }))

const rows = ref<Row[]>([])
const saved = ref('[]')
const isChanged = computed(() => JSON.stringify(rows.value) !== saved.value)
const inputs = computed(() => data.value?.product?.group?.inputs)
watch(inputs, (now) => now && adopt(now, saved.value), { immediate: true })
const countTexts = (all: readonly { type?: string | null }[]) => all.filter(({ type }) => type === 'TEXT').length
const addsText = computed(() => !props.giftCard && countTexts(rows.value) > countTexts(inputs.value ?? []))

/** Keeps the rows if they were edited since they were `before`. */
function adopt(now: readonly Input[], before: string) {
  saved.value = JSON.stringify(now.map((input) => rowOf(input, locale.value)))
  if (JSON.stringify(rows.value) === before) rows.value = JSON.parse(saved.value)
}

const parsed = computed(() =>
  rows.value.map((row) => inputOf(props.giftCard ? { ...row, surcharge: '' } : row, props.currency)),
)
const isRepeated = (index: number) =>
  parsed.value.slice(0, index).some(({ key }) => key && key === parsed.value[index]?.key)
const isNumber = (typed = '') => /^(-?\d+([.,]\d+)?)?$/.test(typed.trim())
const isMissing = (typed: string) => attempts.value > 0 && !typed.trim() && t('consoleProducts.problems.valueRequired')

const attempts = useFormPart({
  title: 'consoleProducts.inputs.title',
  changeCount: () => Number(isChanged.value),
  isInvalid: () =>
    parsed.value.some(
      (input, index) =>
        Object.values(input).includes(null) ||
        isRepeated(index) ||
        !input.label ||
        input.choices?.length === 0 ||
        ![input.min, input.max].every((bound) => isNumber(bound)),
    ),
  async save({ groupId }) {
    const sent = JSON.stringify(rows.value)
    const group = (await run({ groupId, inputs: parsed.value }))?.group
    if (group) adopt(group.inputs, sent)
  },
  discard: () => (rows.value = JSON.parse(saved.value)),
})

/** The keys that address a gift card's email, with their maximum lengths. */
const GIFT = { recipient_email: 254, recipient_name: 100, sender_name: 100, gift_message: 300 }
const giftRows = computed(() =>
  Object.entries(GIFT)
    .filter(([key]) => props.giftCard && rows.value.every((row) => row.key !== key))
    .map(([key, maxLength]) => rowOf({ key, maxLength, label: text(`gift.${key}`) }, locale.value)),
)
</script>

<template>
  <FoldedSection :title="text('title')" :summary="rows.map(({ label }) => label).join(', ')">
    <FaultNotice v-if="error" :fault="error" @retry="executeQuery()" />
    <template v-if="!id || inputs">
      <p class="text-sm text-muted">{{ text(rows.length > 0 ? 'help' : 'none') }}</p>
      <div
        v-for="(row, index) in rows"
        :key="index"
        role="group"
        :aria-label="row.label || text('add')"
        class="grid grid-cols-2 gap-3 rounded border border-default p-3"
      >
        <UFormField :label="text('label')" :error="isRepeated(index) ? text('repeated') : isMissing(row.label)">
          <UInput v-model="row.label" required maxlength="100" class="w-full" />
        </UFormField>
        <SelectField v-model="row.type" :label="text('type')" :options="types" />
        <UFormField
          v-if="row.type === 'TEXT'"
          :label="text('maxLength')"
          :error="parsed[index]?.maxLength === null && text('invalidLength')"
        >
          <UInput v-model="row.maxLength" inputmode="numeric" class="w-full" />
        </UFormField>
        <UFormField
          v-for="bound in row.type === 'NUMBER' ? (['min', 'max'] as const) : []"
          :key="bound"
          :label="text(bound)"
          :error="!isNumber(row[bound]) && text('invalidNumber')"
        >
          <UInput v-model="row[bound]" class="w-full" />
        </UFormField>
        <UFormField v-if="row.type === 'CHOICE'" :label="text('choices')" :error="isMissing(row.choices)">
          <UTextarea v-model="row.choices" required class="w-full" />
        </UFormField>
        <UFormField
          v-if="!giftCard"
          :label="text('surcharge')"
          :error="parsed[index]?.surcharge === null && text('invalidSurcharge')"
        >
          <UInput v-model="row.surcharge" inputmode="decimal" class="w-full" />
        </UFormField>
        <div class="col-span-2 flex items-center">
          <UCheckbox v-model="row.required" :label="text('required')" class="grow" />
          <IconButton
            v-if="index > 0"
            icon="i-lucide-arrow-up"
            :label="text('up')"
            @click="rows.splice(index - 1, 0, ...rows.splice(index, 1))"
          />
          <IconButton icon="i-lucide-trash-2" :label="text('remove')" @click="rows.splice(index, 1)" />
        </div>
      </div>
      <UCheckbox v-if="addsText" v-model="finalSale" :label="text('finalSale')" />
      <SecondaryButton icon="i-lucide-plus" :disabled="rows.length >= 20" @click="rows.push(rowOf({}, locale))">
        {{ text('add') }}
      </SecondaryButton>
      <SecondaryButton
        v-if="giftRows.length > 0"
        class="ml-2"
        @click="rows.push(...giftRows.map((row) => ({ ...row })))"
      >
        {{ text('addGift') }}
      </SecondaryButton>
    </template>
    <ActionErrors domain="console" :errors="userErrors" :fault="fault" />
  </FoldedSection>
</template>
