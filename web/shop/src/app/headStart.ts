// A small chunk that runs while the app is still loading, and requests what the first render needs.
import { firstLoad } from '@/shop/load'
import { numberFormat, regionOf } from '@/ui/numberFormat'
import { shellTexts } from './i18n/locales'
import { firstLocale } from './i18n/preferred'

// The gateway's text for clients without JavaScript, on a page that has no first screen.
document.querySelector('#app > .without-script')?.remove()

// After a failure here, the app repeats the request and reports the error.
shellTexts[firstLocale]?.().catch(() => undefined)

firstLoad()

// Creating the first number format takes a phone 50 ms. Spend that now, while waiting for the network.
numberFormat(regionOf(firstLocale))
