/** A variant's id in the product feed: its SKU, unless Google refuses that. Adverts and structured data must agree with it. */
export const feedId = (sku: string | null | undefined, id = '') => (sku && /^[!-~]{1,50}$/.test(sku) ? sku : id)
