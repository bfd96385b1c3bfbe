import { watchEffect } from 'vue'

/** Sets the description for search engines while the page is shown. Without a text, the gateway's stays. */
export function usePageDescription(text: () => string | null | undefined) {
  watchEffect((onCleanup) => {
    const tag = document.querySelector<HTMLMetaElement>('meta[name="description"]')
    const description = text()
    if (!tag || !description) return
    const before = tag.content
    tag.content = description
    onCleanup(() => (tag.content = before))
  })
}
