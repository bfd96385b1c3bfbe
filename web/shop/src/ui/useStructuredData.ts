import { onScopeDispose, watchEffect } from 'vue'

/** Adds JSON-LD to the document's head while the page is shown. */
export function useStructuredData(data: () => object | undefined) {
  const element = document.createElement('script')
  element.type = 'application/ld+json'
  watchEffect(() => {
    const found = data()
    element.textContent = found ? JSON.stringify({ '@context': 'https://schema.org', ...found }) : ''
    if (!found) return element.remove()
    // Replaces the description that the gateway served with the page.
    document.querySelector('script[data-page]')?.remove()
    document.head.append(element)
  })
  onScopeDispose(() => element.remove())
}
