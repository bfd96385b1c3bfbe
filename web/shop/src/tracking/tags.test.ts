import { expect, it } from 'vitest'
import { isTrackable } from './tags'

const isAllowed = (path: string) => isTrackable(new URL(path, 'https://shop.example'))

it.each(['/', '/products/tea?gclid=1#reviews', '/blogs/news/a', '/checkout', '/orders/1?payment=returned'])('tags run on %s', (path) => {
  expect(isAllowed(path)).toBe(true)
})

it.each(['/console/products', '/login', '/account', '/preview', '/orders/1/view', '/cart#token=a', '/?token=a'])('no tag runs on %s', (path) => {
  expect(isAllowed(path)).toBe(false)
})
