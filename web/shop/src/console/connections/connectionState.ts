import type { Setup } from '../setup/useSetup'
import type { ConnectionKind, Connections } from './useConnections'

export type ConnectionState = 'none' | 'unknown' | 'test' | 'connected' | 'unreadable' | 'disconnecting'

/** A payment provider's configuration in common terms; null if it is not connected, and for other connections. */
export function providerOf(kind: ConnectionKind, { stripe, paypal }: Setup) {
  if (kind === 'STRIPE' && stripe) return { isLive: stripe.liveKey, hasWebhook: stripe.webhookSecret, hasShopUrl: stripe.shopUrl }
  if (kind === 'PAYPAL' && paypal) return { isLive: paypal.live, hasWebhook: paypal.webhookId, hasShopUrl: paypal.shopUrl }
  return null
}

/** A connection's state. Staff have only the checklist to tell it from. */
export function stateOf(kind: ConnectionKind, setup: Setup, connections?: Connections): ConnectionState {
  if (connections?.[kind].disconnecting) return 'disconnecting'
  if (connections?.[kind].unreadable) return 'unreadable'
  if (kind === 'BACKUPS' && connections) return connections.BACKUPS.source === 'NONE' ? 'none' : 'connected'
  if (kind === 'EMAIL' || kind === 'BACKUPS') {
    const isDone = setup.steps.find((step) => step.kind === kind)?.done
    if (isDone) return 'connected'
    return isDone === false ? 'none' : 'unknown'
  }
  const provider = providerOf(kind, setup)
  if (provider) return provider.isLive ? 'connected' : 'test'
  return setup.warnings.some(({ code }) => code === 'INCOMPLETE') ? 'unknown' : 'none'
}

/** The connections of each step of the checklist. */
export const KINDS_BY_STEP: Record<string, ConnectionKind[]> = { PAYMENTS: ['STRIPE', 'PAYPAL'], EMAIL: ['EMAIL'], BACKUPS: ['BACKUPS'] }
