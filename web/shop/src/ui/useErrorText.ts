import type { CombinedError } from '@urql/core'
import { useI18n } from 'vue-i18n'
import { hasCode } from '@/graphql/errors'
import type { UserError } from '@/graphql/errors'

/**
 * Translates a user error by its field, or else by its code, below `<domain>.errors`. Codes that any service can return
 * are below `ui.errors`. The fallback is the server's message, which a text can also quote as `{message}`.
 */
export function useErrorText(domain: string) {
  const { t, te } = useI18n()

  return (error: UserError): string => {
    const field = error.field?.at(-1)
    const names = [...(error.code === 'VALIDATION_FAILED' && field ? [field] : []), error.code]
    const keys = [...names.map((name) => `${domain}.errors.${name}`), `ui.errors.${error.code}`]
    const key = keys.find((candidate) => te(candidate))
    return key ? t(key, { message: error.message }) : error.message
  }
}

/** Describes a network or server failure. */
export function useFaultText() {
  const { t } = useI18n()

  return (fault: CombinedError): string => {
    if (fault.networkError) return t('ui.fault.offline')
    if (hasCode(fault, 'REQUEST_IN_FLIGHT')) return t('ui.errors.REQUEST_IN_FLIGHT')
    if (hasCode(fault, 'STOREFRONT_LOCKED')) return t('ui.errors.STOREFRONT_LOCKED')
    if (hasCode(fault, 'FORBIDDEN')) return t('ui.fault.forbidden')
    return hasCode(fault, 'RATE_LIMITED') ? t('ui.fault.tooMany') : t('ui.fault.text')
  }
}
