// Applies the shop's colours and font files. The content security policy allows CSSOM, but no style element.
import { shadeOf } from './accent'
import { rgbOf } from './colors'
import type { Shop } from './load'
import { isDarkColor, tokensOf } from './palette'

type Colours = Pick<Shop['theme'], 'colors' | 'darkColors'>
type Fonts = Pick<Shop['theme'], 'headingFontUrl' | 'textFontUrl' | 'boldFontUrl'>

const root = document.documentElement

/** A file without a range of weights gets a bold from the browser. */
function applyFonts({ headingFontUrl: heading, textFontUrl: text, boldFontUrl: bold }: Fonts) {
  if (heading) root.style.setProperty('--font-heading', '"Own heading", system-ui, sans-serif')
  if (text) root.style.setProperty('--font-sans', '"Own text", system-ui, sans-serif')
  // The early script has its own copy of this module. Registering its files again would flash the fallback font.
  const files = [heading, text, bold].join(' ').trim()
  if (files === (root.dataset.faces ?? '')) return
  root.dataset.faces = files
  for (const face of [...document.fonts]) if (/^"?Own /.test(face.family)) document.fonts.delete(face)
  const add = (family: string, url: string, weight: string) => document.fonts.add(new FontFace(family, `url("${url}")`, { weight, display: 'swap' }))
  if (heading) add('Own heading', heading, '1 1000')
  if (text) add('Own text', text, '400')
  if (text && bold) add('Own text', bold, '600 1000')
}

/** A theme's only palette can be dark. Without a palette, the accent is adjusted until it is readable. */
export function applyBranding(accent: string | null, theme: Colours & Fonts, wantsDark: boolean) {
  const palette = (wantsDark && theme.darkColors) || theme.colors
  const tokens = palette ? tokensOf(palette) : accent ? { '--accent-light': shadeOf(accent, 'light'), '--accent-dark': shadeOf(accent, 'dark') } : {}
  for (const name of Array.from(root.style)) if (name.startsWith('--')) root.style.removeProperty(name)
  for (const [name, value] of Object.entries(tokens)) root.style.setProperty(name, value)
  root.toggleAttribute('data-accent', '--accent-light' in tokens)
  root.toggleAttribute('data-palette', Boolean(palette))
  for (const meta of document.querySelectorAll<HTMLMetaElement>('meta[name=theme-color]')) {
    meta.content = palette?.background ?? (wantsDark ? '#121614' : '#ffffff')
  }
  applyFonts(theme)
  const isDark = palette ? isDarkColor(rgbOf(palette.background)) : wantsDark
  root.classList.toggle('dark', isDark)
  root.classList.toggle('light', !isDark)
}
