import { useClientHandle } from '@urql/vue'
import type { CombinedError } from '@urql/core'
import { computed, reactive, ref, shallowRef, toRef, watch } from 'vue'
import { useAction } from '@/graphql/useAction'
import { DeletePageMutation, PageFormQuery, SavePageMutation } from './documents'

export const KINDS = ['LEGAL_NOTICE', 'TERMS', 'PRIVACY', 'RETURNS', 'OTHER'] as const
const FRESH = { requestPolicy: 'network-only' } as const

/** Derives a slug from a title: "Über uns" becomes "uber-uns". */
export const slugOf = (title: string) =>
  title
    .toLowerCase()
    .replaceAll('ß', 'ss')
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .replace(/[^a-z0-9]+/g, '-')
    .slice(0, 60)
    .replace(/^-|-$/g, '')

/** Edits the page with this slug, or a new one. Saving fails if someone else has saved the page since it was read. */
export function usePageEditor(slug?: string) {
  const { client } = useClientHandle()
  const saving = useAction(SavePageMutation)
  const deletion = useAction(DeletePageMutation)
  const form = reactive({ slug: '', title: '', kind: 'OTHER' as string, markdown: '', status: 'published' as string })
  const original = ref(JSON.stringify(form))
  const state = ref<'loading' | 'missing' | 'ready'>(slug ? 'loading' : 'ready')
  const readFault = shallowRef<CombinedError>()
  let version: string | undefined

  // A new page's slug follows its title until it is edited.
  watch(toRef(form, 'title'), (title, before) => {
    if (!slug && form.slug === slugOf(before)) form.slug = slugOf(title)
  })

  /** Returns the current page; null if it is deleted, and undefined if it cannot be read. */
  async function read() {
    const { data, error } = await client.query(PageFormQuery, { slug: slug ?? form.slug }, FRESH).toPromise()
    readFault.value = error
    return error ? undefined : data?.page
  }

  /** Replaces the form with the saved page. */
  async function load() {
    const page = await read()
    if (page === undefined) return
    state.value = page ? 'ready' : 'missing'
    saving.userErrors.value = []
    version = page?.version
    if (page) {
      const { title, kind, markdown, published } = page
      Object.assign(form, { slug: page.slug, title, kind, markdown, status: published ? 'published' : 'draft' })
    }
    original.value = JSON.stringify(form)
  }

  /** Returns whether the page was saved. */
  async function save() {
    const { status, kind, ...texts } = form
    const input = { ...texts, kind: KINDS.find((one) => one === kind) ?? 'OTHER', published: status === 'published' }
    return markClean((await saving.run({ ...input, expectedVersion: version })) !== null)
  }

  function markClean(isDone: boolean) {
    if (isDone) original.value = JSON.stringify(form)
    return isDone
  }

  /** Saves over someone else's changes. */
  async function overwrite() {
    const page = await read()
    if (page === undefined) return false
    version = page?.version
    return save()
  }

  if (slug) void load()

  return {
    form,
    state,
    readFault,
    saving,
    deletion,
    isDirty: computed(() => JSON.stringify(form) !== original.value),
    isConflict: computed(() => saving.userErrors.value.some(({ code }) => code === 'PAGE_CHANGED')),
    load,
    save,
    overwrite,
    remove: async () => markClean((await deletion.run({ slug: form.slug })) !== null),
  }
}
