import { CombinedError } from '@urql/core'
import { mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { ref } from 'vue'
import { createI18n } from 'vue-i18n'
import ListPage from './ListPage.vue'
import { useList } from './useList'
import type { List } from './useList'

type Row = { id: string }

const rows = [{ id: 'mug' }, { id: 'tea' }]
const columns = [{ id: 'name', header: 'Name' }]
const error = new CombinedError({ networkError: new Error('the connection was lost') })
const paging = { after: 'first', pageAt: () => ({ query: {} }) }

function show(list: Partial<List<Row>>, props: object = {}) {
  const i18n = createI18n({ legacy: false, locale: 'en', missingWarn: false, fallbackWarn: false })
  return mount(ListPage<Row>, {
    props: { list: { rows: [], error: undefined, fetching: false, refresh: vi.fn(), ...list }, empty: 'No products', paging, ...props },
    slots: { above: () => 'Filters', name: ({ row }: { row: Row }) => row.id, default: () => 'mug' },
    global: { plugins: [i18n], stubs: { Icon: true, PageTurner: true, RouterLink: true } },
  })
}

it.each([{ columns }, {}])('shows its filters with the rows, the loading state or the empty state: %j', (props) => {
  const shown = (list: Partial<List<Row>>, more = {}) => show(list, { ...props, ...more }).html().match(/Filters|mug|No products/g)
  expect(shown({ rows })).toEqual(['Filters', 'mug'])
  expect(shown({})).toEqual(['Filters', 'No products'])
  expect(shown({ fetching: true })).toEqual(['Filters'])
  expect(shown({ rows, fetching: true })).toEqual(['Filters', 'mug'])
  expect(shown({ rows, fetching: true }, { clearOnLoad: true })).toEqual(['Filters'])
})

it('shows an error in place of the rows and the next page, and retries', async () => {
  const refresh = vi.fn()
  const page = show({ rows, next: 'second', error, refresh }, { columns })
  expect(page.find('table').exists()).toBe(false)
  expect(page.getComponent({ name: 'PageTurner' }).props('next')).toBeNull()
  await page.get('[role=alert] button').trigger('click')
  expect(refresh).toHaveBeenCalledOnce()
})

it('can keep its rows below an error', () => {
  const page = show({ rows, error }, { columns, keepRowsOnError: true })
  expect(page.find('[role=alert]').exists()).toBe(true)
  expect(page.findAll('tbody tr')).toHaveLength(rows.length)
})

it('selects rows, and keeps the selection of other pages', async () => {
  const selection = { all: 'All', one: ({ id }: Row) => id }
  const page = show({ rows }, { columns: [{ id: 'select', header: 'Select' }], selection, selected: ['cup', 'mug'], 'onUpdate:selected': vi.fn() })
  expect(page.get('[aria-label=All]').attributes('aria-checked')).toBe('mixed')
  await page.get('[aria-label=All]').trigger('click')
  await page.get('[aria-label=mug]').trigger('click')
  expect(page.emitted('update:selected')).toEqual([[['cup', 'mug', 'tea']], [['cup']]])
})

it.each([
  [rows, null],
  [{ items: rows, nextCursor: 'second' }, 'second'],
  [{ edges: rows.map((node) => ({ node })), pageInfo: { hasNextPage: true, endCursor: 'second' } }, 'second'],
  [{ edges: rows.map((node) => ({ node })), pageInfo: { hasNextPage: false, endCursor: 'last' } }, null],
])('reads the rows and the next cursor of %j', (page, next) => {
  const list = useList({ data: ref({}), error: ref(), fetching: ref(false), refresh: vi.fn() }, () => page)
  expect([list.rows, list.next]).toEqual([rows, next])
})
