import { paletteOf } from './themeForm'
import type { Look } from './themeForm'

/** The themes that come with Prost. Their names are not translated. */
export const SHIPPED: Record<string, Look> = {
  Atelier: {
    ...{ fonts: 'ELEGANT', header: 'CENTERED', buttons: 'OUTLINE', cards: 'PORTRAIT', corners: 'SQUARE', spacing: 'AIRY', darkMode: true },
    ...{ hero: 'FULL', listLayout: 'GALLERY', productLayout: 'PORTRAIT' },
    colors: paletteOf('#ffffff', '#1c1917', '#1c1917'),
    darkColors: paletteOf('#151312', '#f3eee6', '#d9c5a0'),
  },
  Market: {
    ...{ fonts: 'FRIENDLY', header: 'FILLED', buttons: 'PILL', cards: 'FRAMED', corners: 'ROUND', spacing: 'REGULAR', darkMode: true },
    ...{ hero: 'INSET', listLayout: 'BANNER', productLayout: 'PANEL' },
    colors: paletteOf('#fffcf7', '#3a2113', '#c2410c'),
    darkColors: paletteOf('#181412', '#fdf6ee', '#f97c3c'),
  },
  Volt: {
    ...{ fonts: 'MODERN', header: 'SPLIT', buttons: 'BOLD', cards: 'TILED', corners: 'SQUARE', spacing: 'COMPACT', darkMode: false },
    ...{ hero: 'FULL', listLayout: 'DENSE', productLayout: 'WIDE' },
    colors: paletteOf('#0c0d10', '#f5f6f7', '#d2ff3c'),
    darkColors: paletteOf('#0c0d10', '#f5f6f7', '#d2ff3c'),
  },
  Grove: {
    ...{ fonts: 'CLASSIC', header: 'COVER', buttons: 'SOLID', cards: 'ARCHED', corners: 'SOFT', spacing: 'REGULAR', darkMode: true },
    ...{ hero: 'INSET', listLayout: 'COVER', productLayout: 'ARCHED' },
    colors: paletteOf('#f3f0e4', '#16241b', '#274a35'),
    darkColors: paletteOf('#14201a', '#e9efe2', '#b3d19a'),
  },
}
