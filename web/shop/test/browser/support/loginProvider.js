// A certified OpenID Connect provider on loopback.
import { generateKeyPairSync } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'
import Provider from 'oidc-provider'

const CLIENT = { client_id: 'shop', client_secret: 'a secret: with+signs' }

// The library's own pages load a font from the internet.
const PAGE = `<!doctype html><title>Acme ID</title><link rel="icon" href="data:,">
  <form method="post"><label>Acme user <input name="user"></label><button>Allow</button><button name="deny" value="1">Deny</button></form>`

/** Every user name can log in, and has the address `NAME@example.com`. That of `unverified` is not verified. */
export async function openLoginProvider(redirectUri) {
  const server = createServer()
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const issuer = `http://127.0.0.1:${server.address().port}`
  const provider = new Provider(issuer, {
    clients: [{ ...CLIENT, redirect_uris: [redirectUri] }],
    jwks: { keys: [generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' })] },
    cookies: { keys: ['test'] },
    claims: { openid: ['sub'], email: ['email', 'email_verified'] },
    features: { devInteractions: { enabled: false } },
    pkce: { required: () => true },
    ttl: { AccessToken: 600, Grant: 600, IdToken: 600, Interaction: 600, Session: 600 },
    findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, email: `${sub}@example.com`, email_verified: sub !== 'unverified' }) }),
  })

  async function interact(request, response) {
    if (request.method === 'GET') return response.setHeader('Content-Type', 'text/html').end(PAGE)
    const form = new URLSearchParams(await text(request))
    if (form.has('deny')) return provider.interactionFinished(request, response, { error: 'access_denied' })
    const accountId = form.get('user')
    const grant = new provider.Grant({ accountId, clientId: CLIENT.client_id })
    grant.addOIDCScope('openid email')
    return provider.interactionFinished(request, response, { login: { accountId }, consent: { grantId: await grant.save() } })
  }

  const serve = provider.callback()
  server.on('request', (request, response) => (request.url.startsWith('/interaction/') ? interact : serve)(request, response))
  return { issuer, ...CLIENT, close: () => server.close().closeAllConnections() }
}
