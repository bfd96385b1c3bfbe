// A client for the parts of Sendcloud's API, version 3, that this app uses.
import { env } from 'node:process'

if (!env.SENDCLOUD_PUBLIC_KEY || !env.SENDCLOUD_SECRET_KEY) throw new Error('Set SENDCLOUD_PUBLIC_KEY and SENDCLOUD_SECRET_KEY, or use `npm run sendcloud:double`')
const API_URL = env.SENDCLOUD_API_URL ?? 'https://panel.sendcloud.sc/api/v3'
const authorization = `Basic ${btoa(`${env.SENDCLOUD_PUBLIC_KEY}:${env.SENDCLOUD_SECRET_KEY}`)}`
export const WEBHOOK_KEY = env.SENDCLOUD_WEBHOOK_KEY || env.SENDCLOUD_SECRET_KEY

export type Problem = { detail?: string; source?: { pointer?: string } }
export type Parcel = {
  id: number
  status: { code: string; message: string }
  updated_at: string
  tracking_number?: string
  tracking_url?: string | null
  documents?: { type?: string; document_type?: string }[]
  label_file?: string | null
}
export type Shipment = {
  id: string
  external_reference_id?: string | null
  ship_with: { properties: { shipping_option_code?: string | null } }
  carrier?: { code?: string; name?: string }
  parcels: [Parcel]
  errors?: Problem[]
}

export type ShippingOption = {
  code: string
  name?: string
  functionalities?: { returns?: boolean; labelless?: boolean }
  requirements?: { is_service_point_required?: boolean }
  quotes?: { price?: { total?: { value: string; currency: string } } }[] | null
}

/** The calls that serve one request of the shop. They share a deadline. */
export class Sendcloud {
  private readonly deadline: AbortSignal

  constructor(deadline: AbortSignal) {
    this.deadline = deadline
  }

  /** Returns the response if it is a success or has one of the `expected` statuses. Anything else is an unknown outcome, and throws. */
  async call<Data>(method: string, path: string, expected: number[], body?: object) {
    const response = await this.send(method, path, expected, 'application/json', body)
    const json: unknown = response.headers.get('content-type')?.includes('json') ? await response.json() : {}
    // Sendcloud's examples wrap the errors in an object, and its schema does not.
    const { data, errors } = (Array.isArray(json) ? { errors: json } : json) as { data?: Data; errors?: Problem[] }
    return { status: response.status, data, errors }
  }

  async shipments(filter: Record<string, string>) {
    return (await this.call<Shipment[]>('GET', `/shipments?${new URLSearchParams({ page_size: '100', ...filter })}`, [404])).data ?? []
  }

  async shipment(id: string) {
    return (await this.call<Shipment>('GET', `/shipments/${encodeURIComponent(id)}`, [404])).data
  }

  /** Returns a PDF in Base64. The document's own link is not followed, so the keys go to no other host. */
  async document({ id }: Parcel, type: 'label' | 'customs-declaration') {
    const response = await this.send('GET', `/parcels/${id}/documents/${type}`, [], 'application/pdf')
    return Buffer.from(await response.arrayBuffer()).toString('base64')
  }

  private async send(method: string, path: string, expected: number[], accept: string, body?: object) {
    const headers = { authorization, accept, ...(body && { 'content-type': 'application/json' }) }
    const response = await fetch(API_URL + path, { method, headers, body: JSON.stringify(body), signal: this.deadline })
    if (response.ok || expected.includes(response.status)) return response
    const advice = response.status === 401 ? '. Check SENDCLOUD_PUBLIC_KEY and SENDCLOUD_SECRET_KEY' : ''
    throw new Error(`Sendcloud replied ${response.status} to ${method} ${path}${advice}`)
  }
}
