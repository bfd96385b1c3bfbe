import { describe, expect, it } from 'vitest'
import { readListState, writeListState } from './listState'

describe('the state of the order list', () => {
  it('round-trips through the URL', () => {
    const query = { status: 'shipped', after: 'x' }
    expect(writeListState(readListState(query))).toEqual(query)
    expect(writeListState(readListState({}))).toEqual({})
  })

  it('ignores unknown filters', () => {
    for (const status of ['pending', 'nonsense', ['shipped']]) expect(readListState({ status }).status).toBeNull()
  })
})
