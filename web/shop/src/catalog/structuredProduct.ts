import { urlPrefix } from '@/app/i18n/preferred'
import { feedId } from './feedId'
import type { Offer } from './useOffers'
import type { Product, Variant } from './useProduct'

/** The options that schema.org has a property for. */
const PROPERTIES = new Map([
  ['color', /^(colou?r|farbe|couleur|colore|kleur)$/i],
  ['size', /^(size|größe|taille|talla|taglia|maat)$/i],
  ['material', /^(materiale?|matière|materiaal)$/i],
  ['pattern', /^(pattern|muster|motif|estampado|motivo|patroon)$/i],
])

const propertyOf = (option: string) => [...PROPERTIES].find(([, names]) => names.test(option))?.[0]

/**
 * A product in schema.org's terms: a `ProductGroup` if it has options, else a `Product`. Drafts are left out. `origin`
 * makes its URLs absolute.
 */
export function structuredProduct(product: Product, description: string | null | undefined, origin: string, offers: readonly Offer[] = []): object | undefined {
  const variants = product.variants.filter(({ draft }) => !draft)
  const [first] = variants
  if (!first) return undefined
  const url = `${origin}${urlPrefix}/products/${encodeURIComponent(product.slug)}`
  const absolute = (image: string) => (image.startsWith('/') ? origin + image : image)
  const shared = {
    name: product.name,
    ...(description && { description }),
    ...(first.brand && { brand: { '@type': 'Brand', name: first.brand } }),
    ...(first.category && { category: first.category.name }),
    ...(product.rating?.average && { aggregateRating: { '@type': 'AggregateRating', ratingValue: product.rating.average, ratingCount: product.rating.count } }),
    image: product.images.map(absolute),
  }
  if (product.options.length === 0) return { '@type': 'Product', ...shared, ...identifiers(first), offers: offer(first, url, offers) }
  return {
    '@type': 'ProductGroup',
    ...shared,
    url,
    productGroupID: product.id,
    variesBy: product.options.flatMap(({ name }) => propertyOf(name) ?? []).map((property) => `https://schema.org/${property}`),
    hasVariant: variants.map((variant) => ({
      '@type': 'Product',
      name: variant.name,
      ...identifiers(variant),
      ...(variant.imageUrl && { image: absolute(variant.imageUrl) }),
      ...Object.fromEntries(variant.options.map(({ name, value }) => [propertyOf(name), value]).filter(([property]) => property)),
      offers: offer(variant, `${url}?variant=${variant.id}`, offers),
    })),
  }
}

/** The feed's id, and the barcode if it is a GTIN with a correct check digit. */
function identifiers({ id, barcode, ...variant }: Variant) {
  const sku = feedId(variant.sku, id)
  const gtin = barcode?.replace(/[ -]/g, '') ?? ''
  const sum = [...gtin].reverse().reduce((total, digit, index) => total + Number(digit) * (index % 2 ? 3 : 1), 0)
  return /^(\d{8}|\d{12,14})$/.test(gtin) && sum % 10 === 0 ? { sku, gtin } : { sku }
}

const AVAILABILITY = { IN_STOCK: 'InStock', SOLD_OUT: 'OutOfStock', BACKORDER: 'BackOrder' }

function offer(variant: Variant, url: string, offers: readonly Offer[]) {
  const terms = offers.find(({ productId }) => productId === variant.id)
  return {
    '@type': 'Offer',
    url,
    price: (terms?.priceWithAddedTax ?? variant.price).amount,
    priceCurrency: variant.price.currencyCode,
    availability: `https://schema.org/${AVAILABILITY[variant.availability]}`,
    ...(terms?.backorderDate && { availabilityStarts: `${terms.backorderDate}T12:00Z` }),
    itemCondition: 'https://schema.org/NewCondition',
  }
}
