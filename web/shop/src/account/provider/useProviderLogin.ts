import { useToast } from '@nuxt/ui/composables/useToast'
import { useClientHandle, useMutation } from '@urql/vue'
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRoute, useRouter } from 'vue-router'
import { urlPrefix } from '@/app/i18n/preferred'
import { HasPasswordQuery } from '../documents'
import { useAdmission } from '../useAdmission'
import { useGuestCartId } from '../useGuestCartId'
import { useSession } from '../useSession'
import { BeginProviderLoginMutation, CompleteProviderLoginMutation } from './documents'

const STORAGE_KEY = 'prost.providerLogin'

/** What this tab remembers while it is at the provider. The way on stays here, so no URL from outside can set it. */
interface Begun {
  attempt: string
  prefix: string
  next?: string
  hash: string
}

/** Login with the shop's provider: `begin` leaves the page, and `resume` reads the response that it comes back with. */
export function useProviderLogin(onEntered: () => void) {
  const { t } = useI18n()
  const toast = useToast()
  const { client } = useClientHandle()
  const { isStaff, restored } = useSession()
  const route = useRoute()
  const router = useRouter()
  const findCart = useGuestCartId()
  const beginning = useMutation(BeginProviderLoginMutation)
  const completion = useMutation(CompleteProviderLoginMutation)
  const { enter, errors, fault } = useAdmission()
  let response = { attempt: '', state: '', code: '' }
  const parameter = (name: string) => [route.query[name]].flat()[0] ?? undefined

  async function begin() {
    const { data, error } = await beginning.executeMutation({ input: { redirectUri: `${location.origin}/login` } })
    const { url, attempt, userErrors = [] } = data?.beginProviderLogin ?? {}
    errors.value = userErrors
    fault.value = error
    if (!url || !attempt) return
    const begun: Begun = { attempt, prefix: urlPrefix, next: parameter('next'), hash: route.hash }
    sessionStorage.setItem(STORAGE_KEY, JSON.stringify(begun))
    location.assign(url)
  }

  /** Returns whether the login has succeeded or goes on. */
  async function resume(): Promise<boolean> {
    const begun = JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? 'null') as Begun | null
    // The redirect URI has no language.
    if (begun?.prefix && begun.prefix !== urlPrefix) {
      location.replace(`${begun.prefix}/login${location.search}`)
      return true
    }
    // A session that was restored later would replace this login's cookie, or lead away from its error.
    await restored
    const [state = '', code, refusal = ''] = ['state', 'code', 'error'].map(parameter)
    sessionStorage.removeItem(STORAGE_KEY)
    await router.replace({ query: { next: begun?.next }, hash: begun?.hash })
    if (begun && code) {
      response = { attempt: begun.attempt, state, code }
      return complete()
    }
    const reason = refusal === 'access_denied' ? 'PROVIDER_LOGIN_CANCELLED' : 'PROVIDER_LOGIN_FAILED'
    const message = begun && /^[a-z_]{1,40}$/.test(refusal) ? refusal : ''
    errors.value = [{ code: begun ? reason : 'LOGIN_STATE_MISMATCH', field: null, message }]
    return false
  }

  /** Returns whether the login has succeeded or waits for the password or the second factor. */
  async function complete(totpCode?: string, password?: string): Promise<boolean> {
    const cartId = await findCart()
    const { data, error } = await completion.executeMutation({ input: { ...response, totpCode, password, cartId } })
    const payload = data?.completeProviderLogin
    response.attempt = payload?.attempt ?? response.attempt
    const mayRetry = payload ? payload.userErrors.some(({ code, field }) => /TOTP|^PASSWORD_REQUIRED/.test(code) || field?.at(-1) === 'password') : Boolean(totpCode ?? password)
    if (!enter(payload, error, cartId)) return mayRetry
    if (isStaff.value) void offerPassword()
    onEntered()
    return true
  }

  /** This login may have ended a staff member's password, and they have 15 minutes to set one. */
  async function offerPassword() {
    const { data } = await client.query(HasPasswordQuery, {}, { requestPolicy: 'network-only' })
    if (data?.hasPassword !== false) return
    const actions = [{ label: t('account.setPassword'), to: { name: 'account' } }]
    toast.add({ title: t('account.setPasswordText'), color: 'warning', duration: 0, actions })
  }

  return { begin, resume, complete, errors, fault, pending: computed(() => beginning.fetching.value || completion.fetching.value) }
}
