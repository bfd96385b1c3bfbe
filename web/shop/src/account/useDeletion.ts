import { useToast } from '@nuxt/ui/composables/useToast'
import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { useAction } from '@/graphql/useAction'
import { DeleteAccountMutation, ErasureDelaysQuery } from './documents'
import { tellTabs } from './sessionTabs'
import { useSendsEmail } from './useSendsEmail'
import { useSession } from './useSession'

/** Deletes the logged-in account, once it is known which orders delay the erasure of its data. */
export function useDeletion() {
  const { locale, t } = useI18n()
  const router = useRouter()
  const toast = useToast()
  const { adopt } = useSession()
  const sendsEmail = useSendsEmail()
  const { run, userErrors, fault, pending } = useAction(DeleteAccountMutation)
  const { data, error, fetching, executeQuery } = useQuery({ query: ErasureDelaysQuery, requestPolicy: 'network-only' })
  /** Undefined while they load, and after a failure. */
  const delays = computed(() => (fetching.value || error.value ? undefined : data.value?.erasureDelays))

  async function remove(password?: string) {
    if (!delays.value) return
    const sentences = [delays.value.length > 0 ? 'doneLater' : 'doneNow', ...(sendsEmail.value ? ['doneEmail'] : [])]
    if (!(await run({ password, language: locale.value }))?.done) return
    const description = sentences.map((key) => t(`account.deletion.${key}`)).join(' ')
    toast.add({ title: t('account.deletion.done'), description, icon: 'i-lucide-check', duration: 0 })
    adopt(null)
    tellTabs('logout')
    await router.push({ name: 'home' })
  }

  return {
    delays,
    delaysFault: computed(() => (fetching.value ? undefined : error.value)),
    retry: () => void executeQuery({ requestPolicy: 'network-only' }),
    isUnverified: computed(() => data.value?.me?.emailVerified === false),
    sendsEmail,
    remove,
    userErrors,
    fault,
    pending,
  }
}
