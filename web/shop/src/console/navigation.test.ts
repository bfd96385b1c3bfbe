import { expect, it } from 'vitest'
import { navigationAt } from './navigation'

it.each([
  ['/console', 'console', 'console'],
  ['/console/orders/7/slip', 'console-orders', 'console-orders'],
  ['/console/messages/dead', 'console-settings', 'console-settings'],
  ['/console/taxes', 'console-settings', 'console-settings'],
  ['/console/settings/email', 'console-settings', 'console-settings'],
])('at %s, opens %s and marks %s', (path, open, current) => {
  const sections = navigationAt(path, () => true)
  expect(sections.filter(({ isOpen }) => isOpen)).toMatchObject([{ name: open }])
  expect(sections.flatMap((section) => [section, ...section.pages]).filter(({ isCurrent }) => isCurrent)).toMatchObject([{ name: current }])
})

it('hides forbidden pages, and leads an entry to its first allowed one', () => {
  expect(navigationAt('/console', (name) => name === 'console-reviews')).toMatchObject([
    { text: 'console.products', name: 'console-reviews', pages: [{ name: 'console-reviews' }] },
  ])
})
