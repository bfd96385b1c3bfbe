import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import type { ResultOf } from '@/graphql/tada'
import { FieldDefinitionsQuery } from './documents'

export type FieldDefinition = ResultOf<typeof FieldDefinitionsQuery>['fieldDefinitions'][number]

/** The custom fields of one kind of object, or all of them. */
export function useFieldDefinitions(owner?: FieldDefinition['owner']) {
  const { data, error, fetching, executeQuery } = useQuery({ query: FieldDefinitionsQuery, requestPolicy: 'cache-and-network' })
  const definitions = computed(() => (data.value?.fieldDefinitions ?? []).filter((field) => !owner || field.owner === owner))
  return { definitions, error, fetching, refresh: () => void executeQuery({ requestPolicy: 'network-only' }) }
}
