import { onMounted, watch } from 'vue'
import type { Ref, WatchSource } from 'vue'

/** Scrolls the current link of a horizontal row into view, on mount and whenever `source` changes. */
export function useCurrentInView(row: Readonly<Ref<HTMLElement | null>>, source: WatchSource) {
  /** Scrolls only the row, not the page. */
  const show = () => {
    const current = row.value?.querySelector('[aria-current]')
    if (!row.value || !current) return
    const [outer, inner] = [row.value.getBoundingClientRect(), current.getBoundingClientRect()]
    row.value.scrollLeft += inner.left + inner.width / 2 - (outer.left + outer.width / 2)
  }
  onMounted(show)
  watch(source, show, { flush: 'post' })
}
