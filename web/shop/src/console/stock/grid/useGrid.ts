import { useLocalStorage } from '@vueuse/core'
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useErrorText } from '@/ui/useErrorText'
import { useLocations } from '../useLocations'
import { FIELDS } from './cells'
import type { Edit } from './cells'
import { useEdits } from './useEdits'
import { useRows } from './useRows'
import type { Source } from './useRows'

export const TOTALS = ['onHand', 'committed', 'available', 'incoming'] as const

/** A column that can be edited has the `key` of its edits. One that is a `total` shows that figure of all locations. */
export interface Column {
  id: string
  header: string
  key?: string
  total?: (typeof TOTALS)[number]
}

export type Grid = ReturnType<typeof useGrid>

/** The rows, columns and edits of a `VariantGrid`. The browser remembers the chosen columns under `name`. */
export function useGrid(name: string, defaults: readonly string[], source: () => Source, locationId?: () => string) {
  const { t } = useI18n()
  const errorText = useErrorText('console')
  const { locations, hasSeveral } = useLocations()
  const edits = useEdits()
  const chosen = useLocalStorage<string[]>(`prost.columns.${name}`, [...defaults], { writeDefaults: false })

  const choices = computed((): Column[] => [
    ...FIELDS.map((id) => ({ id, key: id, header: t(`consoleStock.columns.${id}`) })),
    ...(hasSeveral.value ? locations.value.map(({ id, name }) => ({ id, key: id, header: t('consoleStock.columns.at', { name }) })) : []),
    ...TOTALS.map((id) =>
      id !== 'onHand' ? { id, total: id, header: t(`consoleStock.${id}`) }
      : hasSeveral.value ? { id, total: id, header: t('consoleStock.columns.total') }
      : { id, total: id, key: locations.value[0]?.id, header: t('consoleStock.onHand') },
    ),
  ])
  const editedKeys = computed(() => new Set(edits.all.value.map(({ key }) => key)))
  /** The location that is being counted always shows, and so does every unsaved change. */
  const isFixed = ({ key }: Column) => key !== undefined && (key === locationId?.() || editedKeys.value.has(key))
  const columns = computed(() => choices.value.filter((column) => chosen.value.includes(column.id) || isFixed(column)))

  /** What is wrong with an edit, if anything. */
  function messageOf(edit: Edit) {
    if (edit.error?.code === 'STOCK_CHANGED') return t('consoleStock.count.changed', { n: edit.seen })
    const problem = edits.problemOf(edit)
    if (problem) return t(`consoleStock.problems.${problem}`)
    if (edit.conflict && edit.error?.code !== 'VALIDATION_FAILED') return t('consoleStock.problems.changed', { value: edit.seen || '–' })
    return edit.error && errorText(edit.error)
  }

  return { ...useRows(source), edits, choices, chosen, columns, isFixed, messageOf }
}
