import { useI18n } from 'vue-i18n'

/** An audit entry. */
export interface Act {
  id: string
  actedAt: string
  actor: string
  action: string
  reason: string | null
  outcome: string
}

/** The texts of audit entries. An action that this console does not know is shown by its API name. */
export function useActTexts() {
  const { t, te } = useI18n()
  const named = (key: string, name: string) => (te(key) ? t(key) : name)
  return {
    nameOf: (action: string) => named(`consoleMessages.actions.${action.replaceAll('.', '_')}`, action),
    /** The outcome, unless it is a plain success. */
    remarkOf: (outcome: string) => (outcome === 'done' ? null : named(`consoleMessages.audit.outcome.${outcome}`, outcome)),
  }
}
