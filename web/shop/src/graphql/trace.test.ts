import { expect, it } from 'vitest'
import { newTrace } from './trace'

it('each trace id is unique and in W3C format', () => {
  expect(newTrace()).toMatch(/^00-[0-9a-f]{32}-[0-9a-f]{16}-01$/)
  expect(newTrace()).not.toBe(newTrace())
})
