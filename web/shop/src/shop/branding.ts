// Applies the shop's colours and font files. The content security policy allows CSSOM, but no style element.
import { shadeOf } from './accent'
import { rgbOf } from './colors'
import type { Shop } from './load'
import { isDarkColor, tokensOf } from './palette'

const root = document.documentElement
const faces = new Map<string, FontFace>()

/** Registers a font file once. A file without a range of weights gets a bold from the browser. */
function addFace(family: string, url: string, weight: string) {
  const key = `${family} ${url} ${weight}`
  const face = faces.get(key) ?? new FontFace(family, `url("${url}")`, { weight, display: 'swap' })
  faces.set(key, face)
  return face
}

function applyFonts({ headingFontUrl: heading, textFontUrl: text, boldFontUrl: bold }: Shop['theme']) {
  const wanted = [
    heading && addFace('Own heading', heading, '1 1000'),
    text && addFace('Own text', text, '400'),
    text && bold && addFace('Own text', bold, '600 1000'),
  ]
  for (const face of faces.values()) document.fonts[wanted.includes(face) ? 'add' : 'delete'](face)
  if (heading) root.style.setProperty('--font-heading', '"Own heading", system-ui, sans-serif')
  if (text) root.style.setProperty('--font-sans', '"Own text", system-ui, sans-serif')
}

/** Returns whether the page is dark: a theme's only palette can be. Without a palette, the accent is adjusted until it is readable. */
export function applyBranding(accent: string | null, theme: Shop['theme'], wantsDark: boolean): boolean {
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
  return palette ? isDarkColor(rgbOf(palette.background)) : wantsDark
}
