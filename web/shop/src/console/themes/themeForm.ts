import type { ResultOf, VariablesOf } from '@/graphql/tada'
import { shadeOf } from '@/shop/accent'
import { contrast, MIN_CONTRAST, rgbOf } from '@/shop/colors'
import type { Palette } from '@/shop/palette'
import type { PublishThemeMutation, ThemeQuery } from './documents'

export type ThemedShop = ResultOf<typeof ThemeQuery>['shop']

/** The values of each choice, with the default first. */
export const CHOICES = {
  fonts: ['MODERN', 'CLASSIC', 'ELEGANT', 'FRIENDLY'],
  header: ['PLAIN', 'CENTERED', 'FILLED', 'SPLIT', 'COVER'],
  buttons: ['SOLID', 'OUTLINE', 'PILL', 'BOLD'],
  cards: ['PLAIN', 'FRAMED', 'PORTRAIT', 'TILED', 'ARCHED'],
  hero: ['INSET', 'FULL'],
  listLayout: ['SIDEBAR', 'GALLERY', 'BANNER', 'DENSE', 'COVER'],
  productLayout: ['STANDARD', 'PORTRAIT', 'PANEL', 'WIDE', 'ARCHED'],
  corners: ['SOFT', 'SQUARE', 'ROUND'],
  spacing: ['REGULAR', 'COMPACT', 'AIRY'],
} as const
export type Choice = keyof typeof CHOICES
type Choices = { [Name in Choice]: (typeof CHOICES)[Name][number] }
/** The choices among an object's fields. One that it lacks has its default. */
export const choicesOf = (source: Partial<Choices>) => Object.fromEntries(Object.entries(CHOICES).map(([name, [first]]) => [name, source[name as Choice] ?? first])) as Choices
export const PALETTES = ['colors', 'darkColors'] as const
export const ROLES = ['background', 'text', 'accent'] as const
export const FONT_FILES = ['headingFontUrl', 'textFontUrl', 'boldFontUrl'] as const

/** The part of a theme that shipped themes and theme files set. */
export type Look = Choices & { colors: Palette; darkColors: Palette; darkMode: boolean }

export const paletteOf = (background: string, text: string, accent: string): Palette => ({ background, text, accent })
export const isColor = (text: unknown) => typeof text === 'string' && /^#[\da-f]{6}$/i.test(text)
const copy = ({ background, text, accent }: Palette) => paletteOf(background, text, accent)

/** The colours of a shop that has chosen none. */
export const STANDARD = { colors: paletteOf('#ffffff', '#121714', '#22513b'), darkColors: paletteOf('#121614', '#f8faf9', '#86b89c') }

/** A shop without a palette starts from the standard colours and its own accent. */
export function formOf({ logoUrl, accentColor, theme }: ThemedShop) {
  const accent = theme.colors?.accent ?? accentColor
  return {
    ...choicesOf(theme),
    darkMode: theme.darkMode,
    colors: copy(theme.colors ?? { ...STANDARD.colors, ...(accent && { accent }) }),
    darkColors: copy(theme.darkColors ?? { ...STANDARD.darkColors, ...(accent && { accent: shadeOf(accent, 'dark') }) }),
    /** Without one, the shop adjusts the accent. */
    hasPalette: theme.colors !== null,
    logoUrl: logoUrl ?? '',
    headingFontUrl: theme.headingFontUrl ?? '',
    textFontUrl: theme.textFontUrl ?? '',
    boldFontUrl: theme.boldFontUrl ?? '',
    announcement: theme.announcement ?? '',
    announcementUrl: theme.announcementUrl ?? '',
    customCss: theme.customCss ?? '',
  }
}

export type ThemeForm = ReturnType<typeof formOf>

export const changesOf = (form: ThemeForm, saved: ThemeForm): Partial<ThemeForm> =>
  Object.fromEntries(Object.entries(form).filter(([name, value]) => JSON.stringify(value) !== JSON.stringify(saved[name as keyof ThemeForm])))

/** Only the changes, so that someone else's other changes stay. The palettes and the dark mode depend on each other. */
export function inputOf(form: ThemeForm, saved: ThemeForm): VariablesOf<typeof PublishThemeMutation>['input'] {
  const { logoUrl, hasPalette, ...theme } = changesOf(form, saved)
  const { colors, darkColors, darkMode } = form
  const hasNewColors = form.hasPalette && (hasPalette || theme.colors || theme.darkColors || theme.darkMode)
  return { logoUrl, theme: { ...theme, ...(hasNewColors && { colors, darkColors, darkMode }) } }
}

/** The colours that are hard to read on the background, with their contrast ratio, rounded down. */
export function poorContrasts(palette: Palette) {
  if (!ROLES.every((role) => isColor(palette[role]))) return []
  const ratios = (['text', 'accent'] as const).map((role) => ({ role, ratio: contrast(rgbOf(palette[role]), rgbOf(palette.background)) }))
  return ratios.filter(({ ratio }) => ratio < MIN_CONTRAST).map(({ role, ratio }) => ({ role, ratio: Math.floor(ratio * 10) / 10 }))
}
