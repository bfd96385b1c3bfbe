import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { useLinkEntry } from '../useAdmission'
import { AcceptInvitationMutation, InvitationQuery } from './documents'

/** The invitation whose token is in the URL's fragment: null if it is invalid, and undefined until that is known. */
export function useInvitation() {
  const route = useRoute()
  const token = computed(() => route.hash.slice(1))
  const { tryWith, isUsed, pending, errors, fault } = useLinkEntry(AcceptInvitationMutation)
  const { data, error, executeQuery } = useQuery({
    query: InvitationQuery,
    variables: computed(() => ({ token: token.value })),
    requestPolicy: 'network-only',
    // The login would read it again, and show it as used while the console loads.
    pause: computed(() => isUsed.value || !token.value),
  })

  return {
    invitation: computed(() => (token.value ? data.value?.invitation : null)),
    error,
    retry: () => executeQuery({ requestPolicy: 'network-only' }),
    accept: (account: { password: string; username?: string; totpCode?: string }) => tryWith({ ...account, token: token.value }),
    pending,
    errors,
    fault,
  }
}
