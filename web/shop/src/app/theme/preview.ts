// The storefront in the frame of the console's theme editor, where staff browse it with the unpublished theme.
import { setShop, useShop } from '@/shop/useShop'
import type { Shop } from '@/shop/useShop'

/** From the editor. */
export type ThemeMessage = { type: 'theme' } & Pick<Shop, 'logoUrl' | 'theme'>

export function followEditor() {
  const { shop } = useShop()
  addEventListener('message', ({ origin, source, data }: MessageEvent<ThemeMessage | undefined>) => {
    if (origin !== location.origin || source !== window.parent || data?.type !== 'theme') return
    // Only the first page may load in a frame, and another language is a full load.
    setShop({ ...shop.value, logoUrl: data.logoUrl, theme: data.theme, languages: shop.value.languages.slice(0, 1) })
  })
  // The router has handled its own links by now.
  addEventListener('click', (event) => (event.target as Element).closest('a:not([target])') && event.preventDefault())
  // The browser's Back button belongs to the console.
  history.pushState = history.replaceState
  window.parent.postMessage({ type: 'preview-ready' }, location.origin)
}
