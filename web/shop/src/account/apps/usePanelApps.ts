import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { PanelAppsQuery } from './documents'

/** The apps that may have panels. A page works without them, so an error leaves the list empty. */
export function usePanelApps() {
  const { data } = useQuery({ query: PanelAppsQuery, variables: {}, requestPolicy: 'cache-and-network' })
  return computed(() => data.value?.panelApps ?? [])
}
