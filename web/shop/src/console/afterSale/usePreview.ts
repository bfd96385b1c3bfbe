import type { CombinedError } from '@urql/core'
import { onScopeDispose, shallowRef, watch } from 'vue'
import type { UserError } from '@/graphql/errors'

/**
 * What a refund or an edit would amount to. `preview` always belongs to the current input, and is null while it loads.
 *
 * It is not polled: after a lost response, the same amount must be sent again so that the idempotency key is reused.
 */
export function usePreview<Input, Preview>(
  input: () => Input | null,
  load: (input: Input) => Promise<{ preview: Preview | null; userErrors: readonly UserError[] }>,
) {
  const preview = shallowRef<Preview | null>(null)
  const errors = shallowRef<readonly UserError[]>([])
  const fault = shallowRef<CombinedError>()
  const loading = shallowRef(false)
  let latest = 0

  async function reload() {
    const request = ++latest
    const asked = input()
    preview.value = null
    errors.value = []
    fault.value = undefined
    loading.value = asked !== null
    if (!asked) return
    try {
      const result = await load(asked)
      if (request !== latest) return
      preview.value = result.preview
      errors.value = result.userErrors
    } catch (error) {
      if (request !== latest) return
      fault.value = error as CombinedError
    }
    loading.value = false
  }

  watch(() => JSON.stringify(input()), reload, { immediate: true })
  onScopeDispose(() => latest++)

  return { preview, errors, fault, loading, reload }
}
