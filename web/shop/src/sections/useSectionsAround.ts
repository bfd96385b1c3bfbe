import { useQuery } from '@urql/vue'
import { computed, inject } from 'vue'
import type { InjectionKey } from 'vue'
import { outlines } from '@/app/shell/useMenus'
import { SectionsAroundQuery } from './documents'
import type { Section } from './documents'
import { componentOf } from './kinds'

/** The editor's unsaved sections, which replace the published ones in its preview. */
export const previewedKey: InjectionKey<() => readonly Section[]> = Symbol()

/** The sections above and below the product or category with this slug. A shop that has none sends no request. */
export function useSectionsAround(type: 'product' | 'category', slug: () => string | undefined) {
  const previewed = inject(previewedKey, null)
  const outline = computed(() => (slug() && !previewed && outlines.value?.[type]) || [])
  const pause = computed(() => outline.value.length < 2)
  const { data, error } = useQuery({
    query: SectionsAroundQuery,
    variables: computed(() => ({ page: `@${type}`, product: type === 'product' ? slug() : null })),
    pause,
    requestPolicy: 'cache-and-network',
  })
  const sections = computed(() => previewed?.() ?? (pause.value ? [] : (data.value?.sections ?? [])))
  const place = computed(() => sections.value.findIndex(({ kind }) => kind === 'PAGE_CONTENT'))
  const above = computed(() => sections.value.slice(0, Math.max(place.value, 0)))
  const awaitsAbove = computed(() => !pause.value && outline.value[0]?.kind !== 'PAGE_CONTENT' && !data.value && !error.value)
  return {
    above,
    below: computed(() => sections.value.slice(place.value + 1)),
    /** Sections above the content are still loading, and would move it. */
    isUnsettled: computed(() => awaitsAbove.value || !above.value.every(componentOf)),
  }
}
