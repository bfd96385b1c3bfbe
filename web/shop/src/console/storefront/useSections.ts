import { useQuery } from '@urql/vue'
import { refDebounced } from '@vueuse/core'
import { computed } from 'vue'
import { useAction } from '@/graphql/useAction'
import type { Section } from '@/sections/documents'
import { useReading } from '../parts/data/useReading'
import { LayoutQuery, PreviewedPageQuery, SaveSectionsMutation, SectionsPreviewQuery } from './documents'
import { formOf, inputOf, previewInputOf } from './sectionForm'
import type { SectionForm } from './sectionForm'
import { useListEditor } from './useListEditor'
import { SHARED_PAGES, useExample } from './useTargets'

const TYPING_PAUSE_MS = 250

export type Stage = 'draft' | 'published'

/** Edits the draft of a page's sections, or with an empty slug the home page's. */
export function useSectionsEditor(slug: string) {
  const page = slug || null
  const query = useReading()
  const { run, pending, userErrors, fault } = useAction(SaveSectionsMutation)

  async function read() {
    const { sections, ...head } = (await query(LayoutQuery, { page })).layout
    return { head, items: sections.map(formOf) }
  }

  const editor = useListEditor({ field: 'sections', read, inputOf, userErrors })
  const save = (stage: Stage) =>
    editor.save(async (sections, expectedRevision) => (await run({ page, sections, expectedRevision, publish: stage === 'published' }))?.layout)
  return { ...editor, pending, fault, save }
}

/** Resolves unsaved sections after each pause in typing. The last result stays after an error. */
export function usePreview(slug: string, sections: () => readonly SectionForm[]) {
  const example = useExample(() => slug)
  const wanted = computed(() => ({ sections: sections().map(previewInputOf), product: example.value?.type === 'product' ? example.value.slug : null }))
  const variables = refDebounced(wanted, TYPING_PAUSE_MS)
  const { data, error, fetching } = useQuery({ query: SectionsPreviewQuery, variables, requestPolicy: 'network-only' })
  const content = useQuery({ query: PreviewedPageQuery, variables: { slug }, pause: !slug || SHARED_PAGES.has(slug), requestPolicy: 'network-only' })
  return {
    resolved: computed<Section[] | undefined>((last) => data.value?.sectionsPreview ?? last),
    page: computed(() => content.data.value?.page ?? undefined),
    example,
    isCurrent: computed(() => !fetching.value && JSON.stringify(variables.value) === JSON.stringify(wanted.value)),
    error,
  }
}
