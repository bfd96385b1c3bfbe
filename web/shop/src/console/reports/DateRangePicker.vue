<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRoute, useRouter } from 'vue-router'
import SelectField from '@/ui/SelectField.vue'
import { useFormat } from '@/ui/useFormat'
import DayFilter from '../orders/DayFilter.vue'
import { COMPARISONS, MAX_DAYS, PRESETS } from './dateRange'
import type { Period } from './dateRange'
import type { DateRange } from './useDateRange'

/** Chooses the dates of `useDateRange`, and with `compares` their comparison. */
const props = defineProps<{ dates: DateRange; compares?: boolean }>()

const { t } = useI18n()
const { textRegion } = useFormat()
const route = useRoute()
const router = useRouter()

const optionsOf = (group: string, names: readonly string[]) =>
  names.map((value) => ({ value, text: t(`consoleReports.${group}.${value}`) }))
const format = computed(() => new Intl.DateTimeFormat(textRegion.value, { dateStyle: 'medium', timeZone: 'UTC' }))
const textOf = ({ from, to }: Period) => format.value.formatRange(new Date(from), new Date(to))
const summary = computed(() => {
  const { period, earlier, problem, isOptional } = props.dates
  if (problem || isOptional) return ''
  if (!props.compares || !earlier) return textOf(period)
  return t(`consoleReports.${earlier.until ? 'comparedUntil' : 'compared'}`, {
    now: textOf(period),
    earlier: textOf(earlier),
  })
})

function linkTo(range: string, days?: Partial<Period>) {
  const { from, to } = range === 'custom' ? { ...props.dates.period, ...days } : { from: '', to: '' }
  return {
    query: { ...route.query, range, from: from || undefined, to: to || undefined, days: undefined, after: undefined },
  }
}
</script>

<template>
  <div class="flex flex-wrap items-center gap-2 text-sm">
    <SelectField
      :model-value="dates.name"
      :label="$t('consoleReports.range')"
      :options="optionsOf('ranges', [...(dates.isOptional ? ['all'] : []), ...PRESETS.keys(), 'custom'])"
      label-hidden
      @update:model-value="router.push(linkTo($event))"
    />
    <DayFilter
      v-if="dates.name === 'custom'"
      v-bind="dates.period"
      @change="router.replace(linkTo('custom', $event))"
    />
    <SelectField
      v-if="compares"
      :model-value="dates.comparison"
      :label="$t('consoleReports.comparison')"
      :options="optionsOf('comparisons', COMPARISONS)"
      label-hidden
      @update:model-value="router.push({ query: { ...route.query, compare: $event } })"
    />
    <p v-if="summary" class="text-muted">{{ summary }}</p>
    <p v-if="dates.problem" role="alert" class="w-full text-error">
      {{ $t(`consoleReports.problems.${dates.problem}`, { max: MAX_DAYS }) }}
    </p>
  </div>
</template>
