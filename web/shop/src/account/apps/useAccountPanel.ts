import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { AccountPanelQuery } from './panelDocuments'

/** One app's panel about the shopper's account. */
export function useAccountPanel(appId: string) {
  const { locale } = useI18n()
  const variables = computed(() => ({ appId, language: locale.value }))
  const { data, fetching, executeQuery } = useQuery({ query: AccountPanelQuery, variables, requestPolicy: 'network-only' })
  return { panel: computed(() => data.value?.accountPanel), fetching, reload: () => void executeQuery() }
}
