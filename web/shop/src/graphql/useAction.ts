import { useMutation } from '@urql/vue'
import type { CombinedError, TypedDocumentNode } from '@urql/core'
import { ref, shallowRef } from 'vue'
import type { Ref } from 'vue'
import type { UserError } from './errors'

/** The fields of every mutation payload. */
type Payload = { userErrors: readonly UserError[] } | null

/** A mutation without a response yet: its idempotency key, its serialised input, and its time in ms since 1970. */
export interface Attempt {
  key: string
  input: string
  at: number
}

/**
 * Runs a mutation one call at a time, with an idempotency key, and exposes its errors.
 *
 * The key is kept until the server reports an outcome, so retrying after a lost response does not repeat the effect.
 * Different input gets a new key. If `attempt` is stored, this also holds across a reload.
 */
export function useAction<Data extends Record<string, Payload>, Input extends object>(
  document: TypedDocumentNode<Data, { input: Input & { idempotencyKey?: string | null } }>,
  attempt: Ref<Attempt | null> = ref(null),
) {
  const { executeMutation } = useMutation(document)
  const pending = ref(false)
  const userErrors = shallowRef<readonly UserError[]>([])
  const fault = shallowRef<CombinedError>()
  /** The last payload, even one with user errors, because part of the mutation may have succeeded. */
  const lastPayload = shallowRef<NonNullable<Data[keyof Data]>>()

  /** Clears the errors. The idempotency key stays. */
  function reset() {
    userErrors.value = []
    fault.value = undefined
  }

  /** Returns the payload on success. Otherwise returns null, and `userErrors` or `fault` say why. */
  async function run(input: Omit<Input, 'idempotencyKey'>): Promise<NonNullable<Data[keyof Data]> | null> {
    if (pending.value) return null
    const asText = JSON.stringify(input)
    if (attempt.value?.input !== asText) attempt.value = { key: newKey(), input: asText, at: Date.now() }

    pending.value = true
    reset()
    lastPayload.value = undefined
    const variables = { input: { ...input, idempotencyKey: attempt.value.key } } as { input: Input }
    const result = await executeMutation(variables).finally(() => (pending.value = false))

    fault.value = result.error
    const payload = (Object.values(result.data ?? {})[0] ?? undefined) as NonNullable<Data[keyof Data]> | undefined
    // A payload means that the outcome is final, even if some of its fields failed.
    if (payload || !result.error) attempt.value = null
    lastPayload.value = payload
    userErrors.value = payload?.userErrors ?? []
    return payload && userErrors.value.length === 0 ? payload : null
  }

  return { run, reset, pending, userErrors, fault, payload: lastPayload }
}

/** A random UUID; `crypto.randomUUID` is missing where a shop is tried over plain http from another machine. */
function newKey(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16))
  bytes[6] = ((bytes[6] ?? 0) & 0x0f) | 0x40
  bytes[8] = ((bytes[8] ?? 0) & 0x3f) | 0x80
  const hex = Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5')
}
