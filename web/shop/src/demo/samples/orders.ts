import type { Client } from '@urql/core'
import { ExperimentFailure, anyProduct, ask, fillCart, follow, given, placeOrder, tokenOf } from '../actors'
import { DemoQuery } from '../documents'
import { TagSampleMutation } from './documents'

// `removeDemoData` recognises the orders by this tag.
const TAG = 'demo-sample'
const RECIPIENTS = [
  { fullName: 'Lena Hoffmann', postalCode: '10115', city: 'Berlin' },
  { fullName: 'Jonas Weber', postalCode: '20095', city: 'Hamburg', company: 'Café Weber' },
  { fullName: 'Amira Yilmaz', postalCode: '50667', city: 'Köln' },
  { fullName: 'Paul Schneider', postalCode: '80331', city: 'München' },
  { fullName: 'Sofia Rossi', postalCode: '04109', city: 'Leipzig' },
  { fullName: 'Noah Fischer', postalCode: '70173', city: 'Stuttgart' },
]

/** Places test orders as the demo's customer, whose account goes with the demo. `staff` tags them. */
export async function placeSampleOrders(staff: Client) {
  const { demo } = await ask(DemoQuery, {})
  const buyer = await tokenOf(given(demo?.logins.find(({ role }) => role === 'USER'), []))
  for (const [index, recipient] of RECIPIENTS.entries()) {
    const cart = await fillCart((await anyProduct()).id, buyer, 1 + (index % 3))
    const id = await placeOrder(cart, 'pm_card_visa', buyer, { ...recipient, line1: `Teststraße ${index + 1}`, countryCode: 'DE' })
    const { data } = await staff.mutation(TagSampleMutation, { input: { orderIds: [id], add: [TAG] } }).toPromise()
    if (data?.tagOrders.userErrors.length !== 0) throw new ExperimentFailure('refused', data?.tagOrders.userErrors[0]?.code)
    const { failureCode } = await follow(id, buyer, () => undefined)
    if (failureCode) throw new ExperimentFailure('refused', failureCode)
  }
}
