/** The path of a category's page, or of all products. */
export const categoryLink = (slug?: string) => (slug ? `/collections/${encodeURIComponent(slug)}` : '/products')
