import { ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useCart } from '@/cart/useCart'
import { CategoriesQuery } from '@/catalog/documents'
import { ExperimentFailure, tokenOf, ask } from '../actors'
import type { Admin } from '../experiments'
import { SampleProductQuery } from './documents'
import { Refused, addSamples, removeSamples } from './samples'
import type { AdminApi } from './samples'

export type SampleAction = 'add' | 'fill' | 'remove'

/** The demo page's actions for the sample discounts, tax and shipping. */
export function useSamples(admin: () => Admin) {
  const { t } = useI18n()
  const { addAll, addErrors } = useCart()
  const running = ref<SampleAction | null>(null)
  const finished = ref<SampleAction | null>(null)
  const fault = ref('')

  async function adminApi(): Promise<AdminApi> {
    const token = await tokenOf(admin())
    const send: AdminApi['query'] = (document, variables) => ask(document, variables, token)
    return { query: send, mutate: send }
  }

  /** Adds a tea and a glass to the visitor's own cart: two tax rates and the automatic discount. */
  async function fill() {
    const { categories } = await ask(CategoriesQuery, {})
    const wanted = categories.filter(({ name }) => name === 'Tea' || name === 'Glassware')
    const found = await Promise.all(wanted.map(({ id }) => ask(SampleProductQuery, { categoryId: id })))
    const lines = found.flatMap(({ products }) => products.edges).map(({ node }) => ({ productId: node.id, quantity: 1 }))
    if (lines.length === 0) throw new ExperimentFailure('nothing')
    if ((await addAll(lines)).length === 0) return
    throw addErrors.value.length > 0 ? new Refused(addErrors.value) : new ExperimentFailure('unreachable')
  }

  const actions = { add: async () => addSamples(await adminApi()), remove: async () => removeSamples(await adminApi()), fill }

  async function run(action: SampleAction) {
    if (running.value) return
    running.value = action
    finished.value = null
    fault.value = ''
    try {
      await actions[action]()
      finished.value = action
    } catch (error) {
      const failure = error instanceof Refused ? new ExperimentFailure('refused', error.message) : error
      if (!(failure instanceof ExperimentFailure)) throw error
      fault.value = t(`demo.failure.${failure.key}`, { code: failure.code })
    } finally {
      running.value = null
    }
  }

  return { run, running, finished, fault }
}
