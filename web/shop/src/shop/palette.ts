// Derives the tokens of `tokens.css` from a theme's three colours, which are never changed themselves.
import { blend, contrast, hexOf, MIN_CONTRAST, rgbOf } from './colors'
import type { Rgb } from './colors'
import type { Shop } from './load'

export type Palette = NonNullable<Shop['theme']['colors']>

const [BLACK, WHITE] = [rgbOf('#000000'), rgbOf('#ffffff')]
/** WCAG 2 level AA for the border of a field. */
const MIN_BORDER_CONTRAST = 3

export const isDarkColor = (color: Rgb) => contrast(color, WHITE) > contrast(color, BLACK)

/** `from`, moved by up to `percent` towards `to`: as far as the result still `fits`. */
function towards(from: Rgb, to: Rgb, percent: number, fits: (color: Rgb) => boolean = () => true): Rgb {
  for (let step = percent; step > 0; step--) {
    const color = blend(to, from, step / 100).map(Math.round)
    if (fits(color)) return color
  }
  return from
}

/** A colour that is readable on the background is also readable on every derived surface, and so is every derived text. */
export function tokensOf(palette: Palette): Record<string, string> {
  const [background, text, accent] = [rgbOf(palette.background), rgbOf(palette.text), rgbOf(palette.accent)]
  const readable = [text, accent].filter((color) => contrast(color, background) >= MIN_CONTRAST)
  const surface = (to: Rgb, percent: number) =>
    towards(background, to, percent, (ground) => readable.every((color) => contrast(color, ground) >= MIN_CONTRAST))
  // Plain grey looks dirty on a warm, light page.
  const shade = isDarkColor(background) ? text : blend(accent, text, 0.6)
  const [muted, elevated, tint] = [surface(shade, 5), surface(shade, 9), surface(accent, 9)]
  const faded = (percent: number, least = MIN_CONTRAST) =>
    towards(text, background, percent, (color) => [background, muted, elevated, tint].every((ground) => contrast(color, ground) >= least))
  const onAccent = readable.includes(accent) ? background : isDarkColor(accent) ? WHITE : BLACK
  const tokens = {
    '--ui-primary': accent,
    '--on-accent': onAccent,
    '--accent-hover': towards(accent, contrast(onAccent, BLACK) > contrast(accent, BLACK) ? BLACK : WHITE, 18),
    '--accent-tint': tint,
    '--ui-text-highlighted': text,
    '--ui-text': faded(10),
    '--ui-text-toned': faded(19),
    '--ui-text-muted': faded(27),
    '--ui-text-dimmed': faded(33),
    '--ui-text-inverted': background,
    '--ui-bg': background,
    '--ui-bg-muted': muted,
    '--ui-bg-elevated': elevated,
    '--ui-bg-accented': towards(background, text, 14),
    '--ui-bg-inverted': text,
    '--ui-border': towards(background, text, 14),
    '--ui-border-muted': elevated,
    '--ui-border-accented': faded(55, MIN_BORDER_CONTRAST),
    '--ui-border-inverted': text,
  }
  return Object.fromEntries(Object.entries(tokens).map(([name, color]) => [name, hexOf(color)]))
}
