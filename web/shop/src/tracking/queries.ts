import type { Client } from '@urql/core'
import type { Ref } from 'vue'
import { PrivacyPageQuery, TrackedCartQuery, TrackedOrderQuery, TrackedTaxQuery } from './documents'

let client: Ref<Client>

/** Gives these queries, which run outside components, the app's client. */
export const connect = (given: Ref<Client>) => (client = given)

export const privacyPage = async () => (await client.value.query(PrivacyPageQuery, {})).data?.pages.find(({ kind }) => kind === 'PRIVACY')?.slug
export const cartLines = async (id: string) => (await client.value.query(TrackedCartQuery, { id })).data?.cart?.items ?? []
export const orderOf = async (id: string) => (await client.value.query(TrackedOrderQuery, { id })).data?.order

/** The rate of the tax that a variant's price includes, in percent. */
export async function includedTax(variantId?: string, groupId?: string) {
  const offers = groupId ? (await client.value.query(TrackedTaxQuery, { groupId })).data?.productOffers : []
  return Number(offers?.find(({ productId }) => productId === variantId)?.includedTaxPercent ?? 0)
}
