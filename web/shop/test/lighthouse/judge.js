// The Lighthouse targets for the landing pages, and its launch options.
import { env } from 'node:process'
import { desktopConfig } from 'lighthouse'
import { LOOPBACK_ONLY } from '../browser/shop.js'

/** The minimum score of each category. */
export const LEAST = { performance: 0.95, accessibility: 0.95, 'best-practices': 1, seo: 0.95 }

export const DEVICES = { phone: undefined, desktop: desktopConfig }

export const CHROME = {
  chromePath: env.CHROMIUM ?? '/usr/bin/chromium',
  chromeFlags: ['--headless=new', '--no-sandbox', '--disable-gpu', '--disable-dev-shm-usage', ...LOOPBACK_ONLY],
}

/** The paths of home, list and a product's page, by name. */
export async function firstPages(shop) {
  const response = await fetch(`${shop}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ query: '{ products(first: 1) { edges { node { group { slug } } } } }' }),
  })
  const { data } = await response.json()
  return { home: '/', products: '/products', product: `/products/${data.products.edges[0].node.group.slug}` }
}
