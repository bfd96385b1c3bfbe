import type { CombinedError, TypedDocumentNode } from '@urql/core'
import { computed, ref, shallowRef } from 'vue'
import { useCartId } from '@/cart/useCartId'
import type { UserError } from '@/graphql/errors'
import type { Account } from '@/graphql/session'
import { useAction } from '@/graphql/useAction'
import { isCartLeft } from './handover'
import { tellTabs } from './sessionTabs'
import { useSession } from './useSession'

/** The payload of a mutation that starts a session. */
export interface Entry {
  user: Account | null
  token: string | null
  userErrors: readonly UserError[]
}

/** Starts the session from a payload with an account and a token, or else exposes its errors. */
export function useAdmission() {
  const { adopt } = useSession()
  const errors = shallowRef<readonly UserError[]>([])
  const fault = shallowRef<CombinedError>()

  /** A payload with an account logs in despite any errors, which concern only the offered cart. That is kept for a retry. */
  function enter(payload: Entry | undefined, failure: CombinedError | undefined, cartId?: string | null): boolean {
    const { user, token, userErrors = [] } = payload ?? {}
    errors.value = user ? [] : userErrors
    fault.value = user ? undefined : failure
    if (!user || !token) return false
    if (cartId) useCartId().value = isCartLeft(userErrors, failure) ? cartId : null
    adopt({ user, token })
    tellTabs('login')
    return true
  }

  return { enter, errors, fault }
}

/** A mutation that starts a session: guest checkout, account creation or password reset. */
export function useEntry<Data extends Record<string, Entry>, Input extends object>(
  document: TypedDocumentNode<Data, { input: Input & { idempotencyKey?: string | null } }>,
) {
  const { run, pending, payload, fault: failure } = useAction(document)
  const { enter, errors, fault } = useAdmission()

  async function tryWith(input: Omit<Input, 'idempotencyKey'>): Promise<boolean> {
    await run(input)
    return enter(payload.value, failure.value, (input as { cartId?: string | null }).cartId)
  }

  return { tryWith, pending, errors, fault }
}

/** An entry whose link works once. After success it stays pending, because the form remains until the next page has loaded. */
export function useLinkEntry<Data extends Record<string, Entry>, Input extends object>(
  document: TypedDocumentNode<Data, { input: Input & { idempotencyKey?: string | null } }>,
) {
  const entry = useEntry<Data, Input>(document)
  const isUsed = ref(false)

  async function tryWith(input: Omit<Input, 'idempotencyKey'>): Promise<boolean> {
    if (isUsed.value || entry.pending.value) return false
    isUsed.value = await entry.tryWith(input)
    return isUsed.value
  }

  return { ...entry, tryWith, isUsed, pending: computed(() => entry.pending.value || isUsed.value) }
}
