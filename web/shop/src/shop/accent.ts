// Derives readable shades from the accent colour of a shop without a palette. `tokens.test.ts` checks them against `tokens.css`.
import { blend, contrast, hexOf, MIN_CONTRAST, rgbOf } from './colors'
import type { Rgb } from './colors'

/** For each theme: the text on buttons, the lightest and darkest background, and the colour to shift towards. */
const THEMES = {
  light: { buttonText: '#ffffff', backgrounds: ['#ffffff', '#ebeeec'], towards: '#000000' },
  dark: { buttonText: '#0e1210', backgrounds: ['#121614', '#212724'], towards: '#ffffff' },
}
/** Nuxt UI's opacity of a hovered button, and of the strongest tint behind text. */
const HOVER = 0.75
const TINT = 0.15

const isReadable = (one: Rgb, other: Rgb) => contrast(one, other) >= MIN_CONTRAST

/** The shade closest to `accent` (`#rrggbb`) that is readable as text and as a button in that theme. */
export function shadeOf(accent: string, theme: keyof typeof THEMES): string {
  const { buttonText, backgrounds, towards } = THEMES[theme]
  for (let percent = 0; percent < 100; percent++) {
    const shade = blend(rgbOf(towards), rgbOf(accent), percent / 100).map(Math.round)
    const fits = (background: Rgb) =>
      isReadable(rgbOf(buttonText), blend(shade, background, HOVER)) && isReadable(shade, blend(shade, background, TINT))
    if (backgrounds.map(rgbOf).every(fits)) return hexOf(shade)
  }
  return towards
}
