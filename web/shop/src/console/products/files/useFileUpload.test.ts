import { afterEach, expect, it, vi } from 'vitest'
import { onTestPage } from '@/graphql/onTestPage'
import { sessionKey } from '@/graphql/session'
import { useFileUpload } from './useFileUpload'

afterEach(() => vi.unstubAllGlobals())

it.each([
  { status: 200, rest: ['/1', '/1?offset=2', '/1?offset=4'] },
  { status: 404, rest: ['/1', '/2?offset=0', '/2?offset=2', '/2?offset=4'] },
])('a stopped upload continues on a new page unless it has expired ($status)', async ({ status, rest }) => {
  const requests: string[] = []
  let uploads = 0
  const open = () =>
    onTestPage(
      () => useFileUpload(),
      () => ({ createFileUpload: { upload: { url: `/${++uploads}`, partBytes: 2 }, userErrors: [] } }),
      [(app) => app.provide(sessionKey, { token: () => 'token' } as never)],
    ).used
  const first = open()
  vi.stubGlobal('fetch', async (path: string, { method }: RequestInit) => {
    requests.push(path)
    first.stop()
    return Response.json({ received_bytes: 2 }, { status: method === 'GET' ? status : 200 })
  })
  const file = new File(['12345'], 'Book.pdf')
  expect(await first.upload('book', new File([], 'Empty.pdf'))).toBe('size')
  expect(await first.upload('book', file)).toBe('interrupted')
  expect(await open().upload('book', file)).toBeNull()
  expect(requests).toEqual(['/1?offset=0', ...rest])
})
