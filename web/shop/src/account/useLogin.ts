import { useMutation } from '@urql/vue'
import { ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { useAction } from '@/graphql/useAction'
import { LoginMutation, LogoutMutation, RegisterMutation } from './documents'
import { tellTabs } from './sessionTabs'
import { useAdmission } from './useAdmission'
import { useGuestCartId } from './useGuestCartId'
import { useSession } from './useSession'

/** Login, registration and logout. A login hands over the guest cart. */
export function useLogin() {
  const { adopt } = useSession()
  const findCart = useGuestCartId()
  const login = useMutation(LoginMutation)
  const registration = useAction(RegisterMutation)
  const exit = useMutation(LogoutMutation)
  const { enter, errors, fault } = useAdmission()
  const pending = ref(false)

  async function logIn(email: string, password: string, totpCode?: string): Promise<boolean> {
    pending.value = true
    const cartId = await findCart()
    const { data, error } = await login.executeMutation({ input: { email, password, totpCode, cartId } })
    pending.value = false
    return enter(data?.loginUser, error, cartId)
  }

  async function register(account: { email: string; username: string; password: string; language: string }): Promise<boolean> {
    pending.value = true
    const cartId = await findCart()
    await registration.run({ ...account, cartId })
    pending.value = false
    return enter(registration.payload.value, registration.fault.value, cartId)
  }

  /** Returns false if the request failed, in which case the session still exists. */
  async function logOut(): Promise<boolean> {
    const { data } = await exit.executeMutation({})
    if (!data?.logout.done) return false
    adopt(null)
    tellTabs('logout')
    return true
  }

  return { logIn, register, logOut, pending, errors, fault }
}

/**
 * After a login, also one in another tab or a restored one, goes to the requested page on this origin. That page
 * replaces the form in the history. If it is the previous entry, this goes back instead, because a duplicate entry
 * would make the next Back do nothing. While `isHeld`, only a call of the returned function goes on.
 */
export function useWayOn(isHeld = () => false) {
  const { user } = useSession()
  const route = useRoute()
  const router = useRouter()
  const next = () => (typeof route.query.next === 'string' && /^\/(?![/\\])/.test(route.query.next) ? route.query.next + route.hash : '/')
  const isBefore = () => router.options.history.state.back === next()
  const goOn = () => (isBefore() ? router.back() : void router.replace(next()))
  watch(user, (account) => account && !account.isGuest && !isHeld() && goOn())
  return goOn
}
