// The four payment requests. The app stores nothing: the shop keeps each payment's id, and Mollie each refund's key.
import { env } from 'node:process'
import { createMollieClient, MollieApiError, type Payment, type Refund as MollieRefund } from '@mollie/api-client'
import type { CreatePayment, Failure, Money, PaymentState, Refund, RefundPayment } from './protocol.ts'

if (!env.MOLLIE_API_KEY) throw new Error('Set MOLLIE_API_KEY, or use `npm run mollie:double`')
const mollie = createMollieClient({ apiKey: env.MOLLIE_API_KEY, apiEndpoint: env.MOLLIE_API_URL })

const toMollie = ({ amount, currencyCode }: Money) => ({ value: amount, currency: currencyCode })
const fromMollie = ({ value, currency }: Payment['amount']): Money => ({ amount: value, currencyCode: currency })

/** Whether Mollie has certainly done nothing. Any other error leaves the outcome unknown. */
const isRefusal = (error: unknown): error is MollieApiError => error instanceof MollieApiError && error.statusCode === 422

export async function createPayment(request: CreatePayment): Promise<PaymentState> {
  // Mollie refuses a webhook URL that it cannot reach. The shop also polls.
  const isUnreachable = !env.MOLLIE_API_URL && ['127.0.0.1', 'localhost'].includes(new URL(request.callbackUrl).hostname)
  try {
    const payment = await mollie.payments.create({
      idempotencyKey: request.key,
      amount: toMollie(request.amount),
      description: request.description,
      redirectUrl: request.returnUrl,
      cancelUrl: request.cancelUrl,
      webhookUrl: isUnreachable ? undefined : request.callbackUrl,
    })
    return stateOf(payment)
  } catch (error) {
    if (!isRefusal(error)) throw error
    console.error(`Mollie refused payment ${request.key}: ${error.message}`)
    return { status: 'failed' }
  }
}

export const getPayment = async (id: string) => stateOf(await mollie.payments.get(id))

/** Most payments cannot be cancelled. They stay open until they expire, and the shop refunds any that is paid meanwhile. */
export async function voidPayment(id: string | null): Promise<PaymentState> {
  if (id === null) return { status: 'voided' }
  const payment = await mollie.payments.get(id)
  return stateOf(payment.isCancelable ? await mollie.payments.cancel(id) : payment)
}

export async function refundPayment({ key, amount, reference: paymentId }: RefundPayment): Promise<Refund | Failure> {
  // Mollie forgets an idempotency key after an hour, so the key is also in the refund's metadata.
  const known = (await refundsOf(paymentId)).find((refund) => refund.key === key)
  if (known) return known
  try {
    return refundOf(await mollie.paymentRefunds.create({ paymentId, idempotencyKey: key, amount: toMollie(amount), metadata: { prostKey: key } }))
  } catch (error) {
    if (!isRefusal(error)) throw error
    return { status: 'failed', message: error.message }
  }
}

async function stateOf(payment: Payment): Promise<PaymentState> {
  const identity = { reference: payment.id, test: payment.mode === 'test' }
  switch (payment.status) {
    // A bank transfer stays open for the days that it takes. Pending is a shopper who has begun to pay, and may give up.
    case 'open':
    case 'pending':
      if (payment.method === 'banktransfer') return { status: 'processing', ...identity }
      return { status: 'open', ...identity, url: payment.getCheckoutUrl() }
    case 'paid': {
      const refunds = (await Promise.all([refundsOf(payment.id), chargebacksOf(payment.id)])).flat()
      return { status: 'paid', ...identity, amount: fromMollie(payment.amount), refunds }
    }
    case 'failed':
      return { status: 'failed' }
    case 'canceled':
    case 'expired':
      return { status: 'voided' }
    default:
      return { status: 'processing', ...identity }
  }
}

function refundOf({ id, status, amount, metadata }: MollieRefund): Refund {
  const endings: Record<string, Refund['status']> = { refunded: 'succeeded', failed: 'failed', canceled: 'failed' }
  const key = (metadata as { prostKey?: string } | null)?.prostKey
  return { status: endings[status] ?? 'pending', reference: id, key, amount: fromMollie(amount) }
}

async function refundsOf(paymentId: string): Promise<Refund[]> {
  const refunds = []
  for await (const refund of mollie.paymentRefunds.iterate({ paymentId })) refunds.push(refundOf(refund))
  return refunds
}

async function chargebacksOf(paymentId: string): Promise<Refund[]> {
  const chargebacks = await mollie.paymentChargebacks.page({ paymentId })
  return chargebacks.map(({ id, amount, reversedAt }) => ({ status: reversedAt ? 'failed' : 'succeeded', reference: id, amount: fromMollie(amount) }))
}
