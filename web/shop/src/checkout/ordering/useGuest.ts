import { isSameEmail } from '@/account/accountRules'
import { GuestMutation, UpdateProfileMutation } from '@/account/documents'
import { useEntry } from '@/account/useAdmission'
import { useSession } from '@/account/useSession'
import { useAction } from '@/graphql/useAction'

/** Returns a function that creates the guest for an order, or corrects their email. It resolves to the failure, if any. */
export function useGuest() {
  const { user, rename } = useSession()
  const entry = useEntry(GuestMutation)
  const correction = useAction(UpdateProfileMutation)

  return async (email: string) => {
    // The order assigns the cart. Handing it over here would lose it with a lost response.
    if (!user.value) return (await entry.tryWith({ email })) ? null : { errors: entry.errors.value, fault: entry.fault.value }
    if (!user.value.isGuest || isSameEmail(email, user.value.email)) return null
    const payload = await correction.run({ email })
    if (!payload?.user) return { errors: correction.userErrors.value, fault: correction.fault.value }
    rename(payload.user)
    return null
  }
}
