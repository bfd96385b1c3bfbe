import { computed, toValue } from 'vue'
import type { MaybeRefOrGetter } from 'vue'
import { useRoute } from 'vue-router'
import type { HistoryState, RouteLocationAsRelativeGeneric } from 'vue-router'

/** A list's page, identified by the cursor that it starts after. The first page has none. */
type PageAt = (after: string) => RouteLocationAsRelativeGeneric

/**
 * Pagination for a forward-only list. Earlier cursors are stored in the history entry, so the previous page is known
 * during a visit and after a reload, but not after arriving by link.
 */
export function usePageTurns(
  after: MaybeRefOrGetter<string>,
  next: MaybeRefOrGetter<string | null | undefined>,
  pageAt: PageAt,
) {
  const route = useRoute()
  const turns = computed(() => {
    // History state is not reactive, but it changes with the route.
    void route.fullPath
    return pageTurns(wayHere(window.history.state), toValue(after), toValue(next) ?? '')
  })
  const link = (turn: Turn | null) => turn && { ...pageAt(turn.after), state: { way: written(turn.way) } }
  return {
    first: computed(() => link(turns.value.first)),
    previous: computed(() => link(turns.value.previous)),
    next: computed(() => link(turns.value.next)),
  }
}

const END = '\n'

/** Serialises the cursors, each with a terminator. Components make arrays reactive, which history cannot store. */
export const written = (way: readonly string[]) => way.map((cursor) => cursor + END).join('')

/** The known cursors of the earlier pages. */
export function wayHere(state: HistoryState | null): string[] {
  const way = state?.way
  return typeof way === 'string' ? way.split(END).slice(0, -1) : []
}

interface Turn {
  after: string
  /** The earlier cursors for the target page. */
  way: string[]
}

/** The available links. The first page is omitted if it is also the previous one. */
export function pageTurns(way: readonly string[], after: string, next: string) {
  const before = after ? way.at(-1) : undefined
  return {
    first: after && before !== '' ? { after: '', way: [] } : null,
    previous: before === undefined ? null : { after: before, way: way.slice(0, -1) },
    next: next ? { after: next, way: [...way, after] } : null,
  } satisfies Record<string, Turn | null>
}
