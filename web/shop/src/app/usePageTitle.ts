import { onScopeDispose, shallowRef, watchEffect } from 'vue'
import { useShop } from '@/shop/useShop'

/** The shop's name is added to a title, unless it is `whole`. */
type Title = () => string | { whole: string } | undefined

/** The current page's own title. */
const own = shallowRef<Title>()

/**
 * Sets the document's title from data: `usePageTitle(() => product.value?.name)`. The route's title shows until the
 * data has loaded.
 */
export function usePageTitle(title: Title) {
  own.value = title
  onScopeDispose(() => {
    if (own.value === title) own.value = undefined
  })
}

/** Updates the document's title when the page, its data or the language changes. */
export function showTitles(ofRoute: Title) {
  watchEffect(() => {
    const title = own.value?.() ?? ofRoute()
    if (typeof title === 'object') document.title = title.whole
    else if (title) document.title = [title, useShop().shop.value.name].filter(Boolean).join(' · ')
  })
}
