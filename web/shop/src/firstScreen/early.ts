// Runs before the first paint, as a script of its own: inline in a page with a first screen, and otherwise as /theme.js.
import { applyBranding } from '@/shop/branding'
import { standInForBlockedStorage } from './storage'
import { wake } from './wake'

standInForBlockedStorage()

// The gateway writes these attributes: gateway/site/src/page.rs.
const served = /^\/console(\/|$)/i.test(location.pathname) ? {} : document.documentElement.dataset
const choice = localStorage.getItem('prost.theme')
const wantsDark = !served.darkMode && (choice === 'dark' || (choice !== 'light' && matchMedia('(prefers-color-scheme: dark)').matches))

function paletteOf(colors?: string) {
  const [background, text, accent] = colors?.split(' ') ?? []
  return background && text && accent ? { background, text, accent } : null
}

const fonts = { headingFontUrl: served.headingFont ?? null, textFontUrl: served.textFont ?? null, boldFontUrl: served.boldFont ?? null }
applyBranding(served.accentColor ?? null, { colors: paletteOf(served.colors), darkColors: paletteOf(served.darkColors), ...fonts }, wantsDark)
wake()
