import { useToast } from '@nuxt/ui/composables/useToast'
import { useI18n } from 'vue-i18n'
import { useSendsEmail } from './useSendsEmail'

/** Tells a new account's owner of the link that confirms their address, if the shop sends one. */
export function useConfirmationLink(isPaused?: () => boolean) {
  const { t } = useI18n()
  const toast = useToast()
  const sendsEmail = useSendsEmail(isPaused)

  /** A toast, because the form is gone once the account exists. */
  function announce(email: string) {
    if (sendsEmail.value) toast.add({ title: t('account.verify.sent', { email }), icon: 'i-lucide-mail', duration: 10_000 })
  }

  return { sendsEmail, announce }
}
