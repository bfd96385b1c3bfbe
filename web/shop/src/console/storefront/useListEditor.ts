import type { CombinedError } from '@urql/core'
import { computed, ref, shallowRef, watch } from 'vue'
import type { Ref } from 'vue'
import type { UserError } from '@/graphql/errors'
import { placeErrors } from '../settings/settingsForm'
import { textsOf } from './nestedForm'

interface Source<Item, Input, Head> {
  /** The list's name in the mutation's input. */
  field: string
  read: () => Promise<{ head: Head; items: Item[] }>
  inputOf: (item: Item) => Input
  userErrors: Ref<readonly UserError[]>
}

/** Edits a list that is saved whole, if its revision is still current: a menu, or the sections of a page. */
export function useListEditor<Item, Input, Head extends { revision: number }>({ field, read, inputOf, userErrors }: Source<Item, Input, Head>) {
  const items = ref([]) as Ref<Item[]>
  /** What the server says about the saved list. Undefined until that is loaded. */
  const head = shallowRef<Head>()
  const readFault = shallowRef<CombinedError>()
  const input = computed(() => items.value.map(inputOf))
  const saved = ref('[]')
  const state = computed(() => textsOf(items.value, field))

  // Not computed, because a form focuses its first error whenever it gets new ones.
  const errors = shallowRef(placeErrors([], {}))
  watch(userErrors, (now) => (errors.value = placeErrors(now, state.value)))

  /** Takes the current revision, so that the next save replaces it. */
  async function refresh() {
    readFault.value = undefined
    const current = await read().catch((fault: CombinedError) => void (readFault.value = fault))
    if (!current) return
    head.value = current.head
    saved.value = JSON.stringify(current.items.map(inputOf))
    userErrors.value = []
    return current.items
  }

  async function load() {
    items.value = (await refresh()) ?? items.value
  }

  /** Returns whether `write` saved the list. What is typed meanwhile stays unsaved. */
  async function save(write: (input: Input[], expectedRevision?: number) => Promise<Head | null | undefined>) {
    const sent = input.value
    const written = await write(sent, head.value?.revision)
    if (!written) return false
    head.value = written
    saved.value = JSON.stringify(sent)
    return true
  }

  void load()

  return {
    items,
    head,
    state,
    errors,
    readFault,
    isDirty: computed(() => JSON.stringify(input.value) !== saved.value),
    isConflict: computed(() => userErrors.value.some(({ code }) => code === 'CONTENT_CHANGED')),
    refresh,
    load,
    save,
  }
}
