// Keeps a shop's own accent when it takes another theme, and derives the dark colours from it.
import { shadeOf } from '@/shop/accent'
import { blend, contrast, hexOf, MIN_CONTRAST, rgbOf } from '@/shop/colors'
import { isDarkColor } from '@/shop/palette'
import type { Palette } from '@/shop/palette'
import { SHIPPED } from './shipped'
import { isColor, paletteOf, STANDARD } from './themeForm'
import type { Look } from './themeForm'

const [NIGHT, WHITE] = [rgbOf('#121212'), rgbOf('#ffffff')]
/** More than the minimum, so that the accent also reads on tinted surfaces. */
const DARK_CONTRAST = 5.5

/** A nearly neutral dark page. The accent stays exact if it is readable there, and otherwise keeps its hue. */
export function darkColorsOf(accent: string): Palette {
  const rgb = rgbOf(accent)
  const background = blend(rgb, NIGHT, 0.03)
  // Brighter first, and paler only when a channel is full.
  const brightest = rgb.map((value) => ((value + 1) * 255) / (Math.max(...rgb) + 1))
  const steps = Array.from({ length: 201 }, (_, step) => (step <= 100 ? blend(brightest, rgb, step / 100) : blend(WHITE, brightest, step / 100 - 1)))
  const readable = steps.find((color) => contrast(color, background) >= DARK_CONTRAST) ?? WHITE
  return paletteOf(hexOf(background), hexOf(blend(rgb, WHITE, 0.04)), hexOf(readable))
}

const BUILT_IN = [STANDARD, ...Object.values(SHIPPED)]
/** Shops that took Market from 0.5.0 have these. */
const EARLIER_MARKET = paletteOf('#20150f', '#fdf1e3', '#fba85c')
const isSame = (one: Palette, other: Palette) => JSON.stringify(one) === JSON.stringify(other)

/** Whether the merchant has chosen this accent. */
export const isBrand = (accent: string) => isColor(accent) && BUILT_IN.every(({ colors }) => colors.accent !== accent)

/** Dark colours follow a new accent, unless the merchant has chosen them. */
export function darkColorsAfter(before: Pick<Look, 'colors' | 'darkColors'>, accent: string, derived: Palette): Palette {
  const withoutPalette = { ...STANDARD.darkColors, accent: shadeOf(before.colors.accent, 'dark') }
  const automatic = [...BUILT_IN.map(({ darkColors }) => darkColors), EARLIER_MARKET, withoutPalette, darkColorsOf(before.colors.accent), derived]
  const follows = accent !== before.colors.accent && isColor(accent) && automatic.some((one) => isSame(one, before.darkColors))
  return follows ? darkColorsOf(accent) : before.darkColors
}

/** A theme in the brand's colour. A dark theme turns light for an accent that needs it. */
export function branded(look: Look, accent: string): Look {
  if (!isBrand(accent)) return look
  const { background, text } = look.colors
  const needsLight = isDarkColor(rgbOf(background)) && contrast(rgbOf(accent), rgbOf(background)) < MIN_CONTRAST
  return { ...look, colors: needsLight ? paletteOf(text, background, accent) : paletteOf(background, text, accent), darkColors: darkColorsOf(accent) }
}
