import type { ServiceKind } from './useConnections'

export const MAIL_PORTS = { STARTTLS: 587, TLS: 465, NONE: 25 }
const MAX_PORT = 65_535

/** The fields of all three forms, named as in the mutations. `password` is the admin's own. */
export const EMPTY_FORM = {
  secretKey: '',
  webhookSecret: '',
  mode: 'sandbox',
  clientId: '',
  clientSecret: '',
  webhookId: '',
  host: '',
  security: 'STARTTLS' as keyof typeof MAIL_PORTS,
  port: '',
  username: '',
  smtpPassword: '',
  sender: '',
  shopUrl: '',
  password: '',
}

export type ConnectionForm = typeof EMPTY_FORM

export interface FormContext {
  kind: ServiceKind
  /** Whether empty fields keep their saved values, as they do for a payment provider. */
  keepsSaved: boolean
  asksForShopUrl: boolean
}

export const given = (text: string) => text.trim() || undefined

/** Whether each text field that the dialog shows is valid, by name. */
export function validityOf(form: ConnectionForm, { kind, keepsSaved, asksForShopUrl }: FormContext): Record<string, boolean> {
  const required = (text: string, pattern = /./) => pattern.test(text.trim())
  const optional = (text: string, pattern = /./) => !given(text) || required(text, pattern)
  const requiredOnce = keepsSaved ? optional : required
  const fields: Record<ServiceKind, Record<string, boolean>> = {
    STRIPE: { secretKey: requiredOnce(form.secretKey, /^[sr]k_\S+$/), webhookSecret: optional(form.webhookSecret, /^whsec_\S+$/) },
    PAYPAL: { clientId: requiredOnce(form.clientId), clientSecret: requiredOnce(form.clientSecret), webhookId: true },
    EMAIL: {
      host: required(form.host, /^([^\s/@:]+|\[[\da-f:]+\])$/i),
      port: optional(form.port, /^[1-9]\d*$/) && Number(form.port) <= MAX_PORT,
      username: required(form.username) || !form.smtpPassword,
      smtpPassword: form.smtpPassword !== '' || !given(form.username),
      sender: required(form.sender, /.@./),
    },
  }
  return { ...fields[kind], ...(asksForShopUrl && { shopUrl: requiredOnce(form.shopUrl, /^https?:\/\/\S+$/) }), password: form.password !== '' }
}

/** Whether a URL leads to the computer that opens it, as it does through an SSH tunnel. */
export const isLoopback = (url: string) => /^https?:\/\/(localhost|127(\.\d+){3}|\[::1\])([:/]|$)/.test(url.trim())

const common = (form: ConnectionForm) => ({ password: form.password, shopUrl: given(form.shopUrl) })

export const stripeInput = (form: ConnectionForm) => ({
  ...common(form),
  secretKey: given(form.secretKey),
  webhookSecret: given(form.webhookSecret),
})

export const payPalInput = (form: ConnectionForm) => ({
  ...common(form),
  live: form.mode === 'live',
  clientId: given(form.clientId),
  clientSecret: given(form.clientSecret),
  webhookId: given(form.webhookId),
})

export const emailInput = (form: ConnectionForm) => ({
  ...common(form),
  host: form.host.trim(),
  security: form.security,
  port: Number(given(form.port) ?? MAIL_PORTS[form.security]),
  username: given(form.username),
  smtpPassword: form.smtpPassword || undefined,
  sender: form.sender.trim(),
})
