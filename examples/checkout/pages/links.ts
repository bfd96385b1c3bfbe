// The pages that account and newsletter emails link to. Each waits for a click, because mail scanners open links too.
import { graphql, mutate } from '../api.ts'
import { html, on } from '../dom.ts'
import type { Markup, Values } from '../dom.ts'
import { resumeSession, shopper } from '../session.ts'
import { field, simplePage } from '../views.ts'

const Forgot = graphql(`mutation Forgot($input: RequestPasswordResetInput!) { result: requestPasswordReset(input: $input) { userErrors { field message } } }`)
const Reset = graphql(`mutation Reset($input: ResetPasswordInput!) { result: resetPassword(input: $input) { userErrors { field message } } }`)
const Login = graphql(`mutation Login($input: LoginUserInput!) { result: loginUser(input: $input) { userErrors { field message } } }`)
const Verify = graphql(`mutation Verify($input: VerifyEmailInput!) { result: verifyEmail(input: $input) { userErrors { field message } } }`)
const Confirm = graphql(`mutation Confirm($input: ConfirmNewsletterInput!) { result: confirmNewsletter(input: $input) { userErrors { field message } } }`)

const token = () => new URLSearchParams(location.hash.slice(1)).get('token') ?? ''
const email = field('Email', 'email', html`type="email" autocomplete="email" required`)

function formPage(title: string, fields: Markup[], success: string, submit: (value: Values) => Promise<unknown>) {
  simplePage(title, html`<form>${fields}<button>Continue</button></form>`)
  on('submit', 'main form', (value) => submit(value).then(() => simplePage(success)))
}

export function forgottenPasswordPage() {
  formPage('Reset your password', [email], 'Check your email', (value) => mutate(Forgot, { email: value('email') }))
}

export function resetPasswordPage() {
  const password = field('New password', 'password', html`type="password" autocomplete="new-password" required`)
  formPage('Set a new password', [password], 'Password changed', (value) => mutate(Reset, { token: token(), newPassword: value('password') }))
}

/** Only the account that requested the link can use it, so other visitors log in first. */
export function verifyEmailPage() {
  const needsLogin = !shopper || shopper.isGuest
  const password = field('Password', 'password', html`type="password" autocomplete="current-password" required`)
  formPage('Confirm your email address', needsLogin ? [email, password] : [], 'Email address confirmed', async (value) => {
    if (needsLogin) await mutate(Login, { email: value('email'), password: value('password') }).then(resumeSession)
    await mutate(Verify, { token: token() })
  })
}

export function newsletterPage() {
  formPage('Confirm your subscription', [], 'Subscription confirmed', () => mutate(Confirm, { token: location.hash.slice(1) }))
}
