import { describe, expect, it } from 'vitest'
import { pageTurns, wayHere, written } from './usePageTurns'

describe('pagination links', () => {
  it('offer only Next on the first page, and Previous on the second', () => {
    expect(pageTurns([], '', 'b')).toEqual({ first: null, previous: null, next: { after: 'b', way: [''] } })
    expect(pageTurns([''], 'b', '')).toEqual({ first: null, previous: { after: '', way: [] }, next: null })
  })

  it('lead back page by page, and to the start', () => {
    expect(pageTurns(['', 'b'], 'c', 'd')).toEqual({
      first: { after: '', way: [] },
      previous: { after: 'b', way: [''] },
      next: { after: 'd', way: ['', 'b', 'c'] },
    })
  })

  it('lead back only through known pages after arriving by link', () => {
    expect(pageTurns([], 'c', 'd')).toEqual({
      first: { after: '', way: [] },
      previous: null,
      next: { after: 'd', way: ['c'] },
    })
    expect(pageTurns(['c'], 'd', '').previous).toEqual({ after: 'c', way: [] })
  })

  it('ignore history state that is not a list of cursors', () => {
    for (const way of [[], [''], ['', 'b'], ['b']]) expect(wayHere({ way: written(way), position: 3 })).toEqual(way)
    expect([wayHere(null), wayHere({}), wayHere({ way: 1 })]).toEqual([[], [], []])
  })
})
