import { useI18n } from 'vue-i18n'
import { useFormat } from '@/ui/useFormat'
import { useFailures } from './useFailures'
import type { HistoryEntry } from './useOrders'

/** Words an entry of an order's history. Unknown kinds and emails get a general text. */
export function useHistoryTexts(wording: () => 'kinds' | 'pickup' | 'digital') {
  const { t, te } = useI18n()
  const { money } = useFormat()
  const { nameOf, refundReasonOf } = useFailures()
  const firstKnown = (...names: string[]) => names.map((name) => `consoleOrders.history.${name}`).find((key) => te(key)) ?? ''

  return ({ kind, byStaff, actor, text, amount }: HistoryEntry) => {
    const [name, isEmail] = [kind.replaceAll('.', '_'), kind.startsWith('email.')]
    const sentence = t(firstKnown(`${wording()}.${name}`, `kinds.${name}`, 'kinds.other'), {
      by: byStaff ? ` ${actor ? t('consoleOrders.history.by', { name: actor }) : t('consoleOrders.history.byStaff')}` : '',
      amount: amount ? money(amount) : '',
      email: isEmail ? t(firstKnown(`emails.${text}`, 'emails.other')) : '',
    })
    if (isEmail || !text) return { sentence, detail: null }
    if (amount) return { sentence, detail: refundReasonOf(text) }
    return { sentence, detail: kind === 'order.fail' ? nameOf(text) : text }
  }
}
