import { inject, ref, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { sessionKey } from '@/graphql/session'

const MAX_BYTES = 16_000_000
/** Message keys by HTTP status. */
const REASONS: Record<number, string> = {
  409: 'console.errors.TOO_MANY_TAX_RATES',
  413: 'consoleTaxes.import.tooLarge',
  422: 'consoleTaxes.import.invalid',
}

interface Imported {
  imported: number
  warnings: string[]
}

/** Uploads a tax rate file as it is: it may exceed the size limit of GraphQL, and the server detects its encoding. */
export function useTaxImport() {
  const { t } = useI18n()
  const session = inject(sessionKey)
  const pending = ref(false)
  /** Why the import failed, with the server's message for each invalid line. */
  const failure = shallowRef<{ text: string; lines: string[] } | null>(null)

  function fail(status: number, lines: string[] = []) {
    failure.value = { text: t(REASONS[status] ?? 'consoleTaxes.import.failed'), lines }
    return null
  }

  async function send(file: File, options: { replace: boolean }): Promise<Imported | null> {
    if (file.size > MAX_BYTES) return fail(413)
    const headers = { Authorization: `Bearer ${session?.token()}`, 'Content-Type': 'text/csv' }
    const response = await fetch(`/tax-rate-imports?replace=${options.replace}`, { method: 'POST', headers, body: file })
    if (response.ok) return (await response.json()) as Imported
    if (response.status !== 422) return fail(response.status)
    const { fields = [] } = (await response.json()) as { fields?: { message: string }[] }
    const lines = fields.map(({ message }) => message)
    return fail(422, lines)
  }

  /** Returns null if the import failed. */
  async function run(file: File, options: { replace: boolean }): Promise<Imported | null> {
    if (pending.value) return null
    pending.value = true
    failure.value = null
    return send(file, options)
      .catch(() => fail(0))
      .finally(() => (pending.value = false))
  }

  return { run, pending, failure }
}
