import { expect, it } from 'vitest'
import { bundleCount, otherTaxClass, withUnit } from './contents'
import type { Component } from './contents'

const part = (id: string, quantity: number, changes: Partial<Component['product']> = {}) =>
  ({ product: { id, stockQuantity: 7, stockPolicy: 'TRACKED', taxClass: null, ...changes }, quantity }) as Component

it('adds up a variant that is picked twice', () => {
  const [tea, mug] = [part('tea', 1), part('mug', 1)]
  expect([tea, mug, tea].reduce<Component[]>((all, { product }) => withUnit(all, product), [])).toEqual([part('tea', 2), mug])
})

it('is limited by the scarcest tracked component', () => {
  const card = part('card', 1, { stockQuantity: 0, stockPolicy: 'UNTRACKED' })
  expect([bundleCount([part('tea', 2), part('mug', 1), card]), bundleCount([card])]).toEqual([3, null])
})

it('finds the components with another tax class', () => {
  const book = part('book', 1, { taxClass: 'reduced-rate' })
  expect(otherTaxClass([part('mug', 1), book], 'standard')).toEqual([book])
})
