// A small chunk that runs while the app is still loading. It requests the page's data, first images and code in
// parallel, which saves a second on a slow network.
import { preloadedQueries } from '@/catalog/preloadedQueries'
import { listPage, productPage } from '@/catalog/pages'
import { preload } from '@/graphql/headStart'
import { firstLoad, loadBranding } from '@/shop/load'
import type { Shop } from '@/shop/load'
import { SIZES, srcsetOf } from '@/ui/imageSizes'
import { numberFormat, regionOf } from '@/ui/numberFormat'
import { preferredLocale, shellTexts } from './i18n/preferred'

// The gateway's text for clients without JavaScript, which the style sheet has hidden until now.
document.querySelector('.without-script')?.remove()

// After a failure here, the page repeats the request and reports the error.
const ignore = () => undefined

shellTexts[preferredLocale()]().catch(ignore)

const { pathname } = location
if (pathname === '/products') listPage().catch(ignore)
if (pathname.startsWith('/products/')) productPage().catch(ignore)

// Only the home page's query depends on the settings.
if (pathname !== '/') ask()
void firstLoad().shop.then((shop) => {
  if (!shop) return
  if (pathname === '/') ask(shop)
  void loadBranding(shop)
})

function ask(shop?: Shop) {
  for (const request of preloadedQueries(location, shop)) {
    preload(request)
      .then((data) => data && request.pictures(data).forEach(fetchPicture))
      .catch(ignore)
  }
}

// Creating the first number format takes a phone 50 ms. Spend that now, while waiting for the network.
numberFormat(regionOf(preferredLocale()))

/**
 * Fetches images into the browser's cache, at a lower priority than the app. The content security policy allows `fetch`
 * only for the shop's own images.
 */
function fetchPicture(address: string) {
  const srcset = srcsetOf(address)
  if (srcset) Object.assign(new Image(), { fetchPriority: 'low', sizes: pathname === '/products' ? SIZES.card : SIZES.large, srcset })
  else if (address.startsWith('/')) fetch(address, { priority: 'low' }).catch(ignore)
}
