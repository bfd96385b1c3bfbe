// The payment fields that this app uses. docs/apps-openapi.json describes all of them.
export type Money = { amount: string; currencyCode: string }

type Keyed = { key: string; test: boolean; amount: Money }
export type CreatePayment = Keyed & { description: string; returnUrl: string; cancelUrl: string; callbackUrl: string }
export type RefundPayment = Keyed & { reference: string }

export type AppRequest =
  | { type: 'payment.create'; data: CreatePayment }
  | { type: 'payment.get'; data: Keyed & { reference: string } }
  | { type: 'payment.void'; data: Keyed & { reference: string | null } }
  | { type: 'payment.refund'; data: RefundPayment }

export type Failure = { status: 'failed'; message?: string }
export type Refund = { status: 'pending' | 'succeeded' | 'failed'; reference: string; key?: string; amount: Money }

export type PaymentState =
  | { status: 'open'; reference: string; test: boolean; url: string | null }
  | { status: 'processing'; reference: string; test: boolean }
  | { status: 'paid'; reference: string; test: boolean; amount: Money; refunds: Refund[] }
  | { status: 'voided' }
  | Failure
