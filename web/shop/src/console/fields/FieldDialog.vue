<script setup lang="ts">
import { computed, reactive, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import FieldControl from '@/fields/FieldControl.vue'
import { fieldProblem, weekdayName, WEEKDAYS } from '@/fields/fieldValue'
import { useAction } from '@/graphql/useAction'
import SelectField from '@/ui/SelectField.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { DefineFieldMutation } from './documents'
import type { FieldDefinition } from './useFieldDefinitions'

/** Edits the definition of a custom field, or adds one. */
const props = defineProps<{ field: FieldDefinition | null; all: FieldDefinition[] }>()
const { t } = useI18n()
const action = useAction(DefineFieldMutation)

const LIMITS = {
  TEXT: ['maxLength'],
  NUMBER: ['min', 'max'],
  BOOLEAN: [],
  DATE: [],
  CHOICE: ['choices'],
  RICH_TEXT: ['maxLength'],
  PAGE: [],
} as const
const [LINE, NUMBER] = [{ type: 'TEXT', maxLength: 100 }, { type: 'NUMBER' }]
const CONTROLS = {
  label: LINE,
  key: LINE,
  maxLength: { ...NUMBER, min: '1', max: '2000' },
  leadDays: { ...NUMBER, min: '0', max: '365' },
  min: NUMBER,
  max: NUMBER,
  choices: { type: 'TEXT', maxLength: 10_100 },
}
type Name = keyof typeof CONTROLS

const saved: Partial<FieldDefinition> = props.field ?? {}
const form = reactive({
  visible: true,
  filterable: false,
  askAtCheckout: false,
  required: false,
  buyerReference: false,
  ...saved,
  owner: saved.owner ?? 'PRODUCT',
  type: saved.type ?? 'TEXT',
})
const texts = reactive(
  Object.fromEntries(Object.keys(CONTROLS).map((name) => [name, [saved[name as Name]].flat().join('\n')])) as Record<
    Name,
    string
  >,
)
const keyOf = (label: string) =>
  label
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu)
    ?.join('_') ?? ''
watch(
  () => texts.label,
  (label, before) => void (!props.field && texts.key === keyOf(before) && (texts.key = keyOf(label))),
)

const names = computed<Name[]>(() => ['label', ...(props.field ? [] : ['key' as const]), ...LIMITS[form.type]])
const isAskedDate = computed(() => form.owner === 'ORDER' && form.type === 'DATE' && form.askAtCheckout)
const excluded = reactive(Object.fromEntries(WEEKDAYS.map((day) => [day, !!saved.excludedWeekdays?.includes(day)])))
const excludesAll = computed(() => WEEKDAYS.every((day) => excluded[day]))
const switches = computed(() => {
  const isPlain = !['RICH_TEXT', 'PAGE'].includes(form.type)
  const [isProduct, isOrder] = [form.owner === 'PRODUCT', form.owner === 'ORDER' && isPlain]
  const offered = {
    visible: isProduct || isOrder,
    filterable: isProduct && isPlain,
    askAtCheckout: isOrder,
    required: isOrder && form.askAtCheckout,
    buyerReference: isOrder && ['TEXT', 'NUMBER', 'CHOICE'].includes(form.type),
  }
  return (Object.keys(offered) as (keyof typeof offered)[]).filter((name) => offered[name])
})
const options = (list: string, values: string[]) =>
  values.map((value) => ({ value, text: t(`consoleFields.${list}.${value}`) }))
const control = (key: Name) => ({ key, label: t(`consoleFields.${key}`), ...CONTROLS[key] })
const given = (name: Name) => (names.value.includes(name) && texts[name].trim()) || undefined
const isTaken = computed(() => props.all.some(({ owner, key }) => owner === form.owner && key === given('key')))
const problemOf = (name: Name) =>
  name === 'key' && isTaken.value ? t('consoleFields.taken') : fieldProblem(control(name), texts[name])
/** Keeps the server's message, because the translation of its code names no rule. */
const errors = computed(() =>
  action.userErrors.value.map((error) =>
    error.field
      ? { ...error, code: 'VERBATIM', message: `${t(`consoleFields.${error.field[0]}`)}: ${error.message}` }
      : error,
  ),
)

function confirm() {
  const choices = [...new Set(given('choices')?.split(/\s*\n\s*/))]
  const limits = {
    maxLength: Math.trunc(Number(given('maxLength'))) || undefined,
    min: given('min'),
    max: given('max'),
    choices,
    ...(isAskedDate.value && {
      leadDays: texts.leadDays ? Math.trunc(Number(texts.leadDays)) : undefined,
      excludedWeekdays: WEEKDAYS.filter((day) => excluded[day]),
    }),
  }
  const flags = Object.fromEntries(switches.value.map((name) => [name, form[name]]))
  const { owner, type } = form
  return action.run({ ...flags, ...limits, owner, type, key: given('key') ?? texts.key, label: texts.label })
}
</script>

<template>
  <FormDialog
    :title="field ? $t('consoleFields.edit', { name: field.label }) : $t('consoleFields.add')"
    :text="$t('consoleFields.keepsValues')"
    :confirm="$t('console.save')"
    :disabled="
      !texts.label.trim() ||
      !texts.key.trim() ||
      names.some(problemOf) ||
      (isAskedDate && (excludesAll || !!problemOf('leadDays')))
    "
    :action="action"
    :submit="confirm"
    :errors="errors"
  >
    <SelectField
      v-if="!field"
      v-model="form.owner"
      :label="$t('consoleFields.owner')"
      :options="options('owners', ['PRODUCT', 'CUSTOMER', 'ORDER'])"
      large
    />
    <SelectField
      v-model="form.type"
      :label="$t('consoleFields.type')"
      :options="options('types', Object.keys(LIMITS))"
      large
    />
    <FieldControl
      v-for="name in names"
      :key="name"
      v-model="texts[name]"
      :field="control(name)"
      :error="problemOf(name)"
      :hint="name === 'label' || name === 'key' ? undefined : $t('ui.optional')"
    />
    <UCheckbox
      v-for="name in switches"
      :key="name"
      v-model="form[name]"
      :label="$t(`consoleFields.${name === 'visible' ? `visible.${form.owner}` : name}`)"
    />
    <template v-if="isAskedDate">
      <FieldControl
        v-model="texts.leadDays"
        :field="control('leadDays')"
        :error="problemOf('leadDays')"
        :hint="$t('ui.optional')"
      />
      <fieldset class="grid grid-cols-2 gap-2">
        <legend class="mb-2 text-sm font-medium">{{ $t('consoleFields.excludedWeekdays') }}</legend>
        <UCheckbox v-for="day in WEEKDAYS" :key="day" v-model="excluded[day]" :label="weekdayName(day)" />
      </fieldset>
      <p v-if="excludesAll" role="alert" class="text-sm text-error">{{ $t('consoleFields.excludesAll') }}</p>
    </template>
  </FormDialog>
</template>
