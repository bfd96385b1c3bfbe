// A theme as a JSON file, with its font files in Base64. Only known fields with valid values are read from it.
import { shadeOf } from '@/shop/accent'
import { CHOICES, choicesOf, FONT_FILES, isColor, PALETTES, ROLES } from './themeForm'
import type { Look, ThemeForm } from './themeForm'

export const MAX_FILE_BYTES = 2_500_000
export const MAX_FONT_BYTES = 500_000
const MAX_CSS_LENGTH = 20_000
const FORMAT = 'prost-theme-1'

export const fontKey = (field: (typeof FONT_FILES)[number]) => field.replace('Url', '') as 'headingFont' | 'textFont' | 'boldFont'
type ThemeFile = Look & { format: string; customCss?: string } & { [Key in ReturnType<typeof fontKey>]?: string }

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null
const isText = (value: unknown, fits: (text: string) => boolean) => value === undefined || (typeof value === 'string' && fits(value))
const isPalette = (value: unknown) => isObject(value) && Object.keys(value).length === ROLES.length && ROLES.every((role) => isColor(value[role]))

type Rule = [field: string, isValid: (value: unknown) => boolean]
/** Files from 0.5.0 lack these. */
const OPTIONAL = ['hero', 'listLayout', 'productLayout']
const RULES: Rule[] = [
  ['format', (value) => value === FORMAT],
  ...Object.entries(CHOICES).map(([name, values]): Rule => [name, (value) => (values as readonly unknown[]).includes(value) || (value === undefined && OPTIONAL.includes(name))]),
  ...PALETTES.map((name): Rule => [name, isPalette]),
  ['darkMode', (value) => typeof value === 'boolean'],
  ['customCss', (value) => isText(value, ({ length }) => length <= MAX_CSS_LENGTH)],
  ...FONT_FILES.map((name): Rule => [fontKey(name), (value) => isText(value, (text) => text !== '' && !/[^\w+/=]/.test(text))]),
]

/** Returns the theme, or a key below `consoleThemes.problems` with the field that it concerns. */
export function readTheme(text: string): { theme: ThemeFile } | { problem: string; field?: string } {
  let file: unknown
  try {
    file = JSON.parse(text.replace(/^\uFEFF/, ''))
  } catch {
    return { problem: 'notTheme' }
  }
  if (!isObject(file) || typeof file.format !== 'string' || !file.format.startsWith('prost-theme-')) return { problem: 'notTheme' }
  if (file.format !== FORMAT) return { problem: 'newer' }
  const unknown = Object.keys(file).find((key) => !RULES.some(([field]) => field === key))
  if (unknown !== undefined) return { problem: 'unknown', field: unknown.slice(0, 40) }
  const invalid = RULES.find(([field, isValid]) => !isValid(file[field]))
  return invalid ? { problem: 'invalid', field: invalid[0] } : { theme: file as ThemeFile }
}

export async function base64Of(file: Blob): Promise<string> {
  return btoa(Array.from(new Uint8Array(await file.arrayBuffer()), (byte) => String.fromCharCode(byte)).join(''))
}

/** The logo and the announcement belong to the shop, and are left out. Rejects if a font file cannot be read. */
export async function writeTheme(form: ThemeForm): Promise<string> {
  const { darkColors, darkMode, customCss } = form
  // A file's colours are used exactly, so it gets the shade that a shop without a palette shows.
  const colors = form.hasPalette ? form.colors : { ...form.colors, accent: shadeOf(form.colors.accent, 'light') }
  const file: ThemeFile = { format: FORMAT, ...choicesOf(form), colors, darkColors, darkMode, customCss }
  for (const field of FONT_FILES.filter((name) => form[name])) {
    const response = await fetch(form[field])
    if (!response.ok) throw new Error(`${form[field]}: ${response.status}`)
    file[fontKey(field)] = await base64Of(await response.blob())
  }
  return JSON.stringify(file, null, 2)
}
