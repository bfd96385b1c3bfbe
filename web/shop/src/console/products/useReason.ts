import type { CombinedError } from '@urql/core'
import type { Ref } from 'vue'
import type { UserError } from '@/graphql/errors'
import { useErrorText, useFaultText } from '@/ui/useErrorText'

/** Why an action failed, as one text; null if it did not. */
export function useReason() {
  const textOf = useErrorText('console')
  const faultText = useFaultText()

  return ({ userErrors, fault }: { userErrors: Ref<readonly UserError[]>; fault: Ref<CombinedError | undefined> }) => {
    const [error] = userErrors.value
    if (error) return textOf(error)
    return fault.value ? faultText(fault.value) : null
  }
}
