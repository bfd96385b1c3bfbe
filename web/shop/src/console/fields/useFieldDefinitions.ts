import { computed } from 'vue'
import type { ResultOf } from '@/graphql/tada'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import { FieldDefinitionsQuery } from './documents'

export type FieldDefinition = ResultOf<typeof FieldDefinitionsQuery>['fieldDefinitions'][number]

/** The custom fields of one kind of object, or all of them. */
export function useFieldDefinitions(owner?: FieldDefinition['owner']) {
  const { data, ...query } = useFreshQuery({ query: FieldDefinitionsQuery })
  const definitions = computed(() => (data.value?.fieldDefinitions ?? []).filter((field) => !owner || field.owner === owner))
  return { ...query, definitions }
}
