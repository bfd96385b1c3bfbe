import { expect, it } from 'vitest'
import { shadeOf } from '@/shop/accent'
import { PLAIN_THEME } from '@/shop/useShop'
import { branded, darkColorsAfter, darkColorsOf } from './brand'
import { SHIPPED } from './shipped'
import { readTheme, writeTheme } from './themeFile'
import { choicesOf, formOf, inputOf, poorContrasts } from './themeForm'
import type { Look } from './themeForm'

const upgraded = formOf({ id: '1', logoUrl: null, accentColor: '#c2410c', theme: { ...PLAIN_THEME, customCss: 'h1 { color: red }' } })
const file = JSON.parse(await writeTheme({ ...upgraded, hasPalette: true }))

it('gives an upgraded shop a palette only when asked, with its own accent', () => {
  expect(inputOf({ ...upgraded, announcement: 'Sale' }, upgraded)).toEqual({ theme: { announcement: 'Sale' } })
  expect(inputOf({ ...upgraded, hasPalette: true }, upgraded).theme).toEqual({
    colors: { background: '#ffffff', text: '#121714', accent: '#c2410c' },
    darkColors: upgraded.darkColors,
    darkMode: true,
  })
})

it('warns of poor contrast, which no shipped theme has', () => {
  expect(poorContrasts({ background: '#ffffff', text: '#777777', accent: '#c2410c' })).toEqual([{ role: 'text', ratio: 4.4 }])
  expect(Object.values(SHIPPED).flatMap(({ colors, darkColors }) => [colors, darkColors].flatMap(poorContrasts))).toEqual([])
})

it.each(['#ff6a00', '#0a1f5c', '#000000', '#ffdd00'])('keeps the brand’s %s in every theme, with readable dark colours', (accent) => {
  for (const look of Object.values(SHIPPED).map((it) => branded(it, accent))) {
    expect([look.colors.accent, poorContrasts(look.darkColors)]).toEqual([accent, []])
  }
  expect(poorContrasts(branded(SHIPPED.Volt as Look, accent).colors)).toEqual([])
})

it('keeps a readable accent exact in dark mode, and replaces the accent of another theme', () => {
  const market = SHIPPED.Market as Look
  expect(branded(market, '#ff6a00').darkColors.accent).toBe('#ff6a00')
  expect(branded(market, '#274a35')).toBe(market)
})

it('derives dark colours from a new accent, unless the merchant has chosen them', () => {
  const market = SHIPPED.Market as Look
  const own = { ...market.darkColors, background: '#000033' }
  expect(darkColorsAfter(upgraded, '#ff6a00', own)).toEqual(darkColorsOf('#ff6a00'))
  expect(darkColorsAfter(market, '#ff6a00', market.darkColors)).toEqual(darkColorsOf('#ff6a00'))
  expect(darkColorsAfter({ ...market, darkColors: own }, '#ff6a00', market.darkColors)).toBe(own)
})

it('reads a file of 0.5.0, which has no layouts', () => {
  const read = readTheme(JSON.stringify({ ...file, hero: undefined, listLayout: undefined, productLayout: undefined }))
  expect('theme' in read && choicesOf(read.theme)).toMatchObject({ hero: 'INSET', listLayout: 'SIDEBAR', productLayout: 'STANDARD' })
})

it('exports the accent that a shop without a palette shows', async () => {
  const yellow = formOf({ id: '1', logoUrl: null, accentColor: '#ffdd00', theme: { ...PLAIN_THEME, customCss: null } })
  expect(JSON.parse(await writeTheme(yellow)).colors.accent).toBe(shadeOf('#ffdd00', 'light'))
})

it('reads its own file, also as Windows saves it', () => {
  expect(file).toMatchObject({ colors: upgraded.colors, customCss: 'h1 { color: red }' })
  expect(readTheme(`\uFEFF${JSON.stringify(file, null, '\t').replaceAll('\n', '\r\n')}\r\n`)).toEqual({ theme: file })
})

it.each([
  [{ format: 'prost-theme-2' }, { problem: 'newer' }],
  [{ format: { toString: 1 } }, { problem: 'notTheme' }],
  [{ script: 'alert(1)' }, { problem: 'unknown', field: 'script' }],
  [{ header: undefined }, { problem: 'invalid', field: 'header' }],
  [{ colors: { ...file.colors, text: 'red; background: url(/x)' } }, { problem: 'invalid', field: 'colors' }],
  [{ textFont: 'https://fonts.example/a.woff2' }, { problem: 'invalid', field: 'textFont' }],
  [{ customCss: 'a'.repeat(20_001) }, { problem: 'invalid', field: 'customCss' }],
])('refuses a file, and names the cause: %#', (change, refusal) => {
  expect(readTheme(JSON.stringify({ ...file, ...change }))).toEqual(refusal)
})

it.each(['', 'null', '[]', '<html>', '{"format":'])('refuses %j as no theme', (text) => {
  expect(readTheme(text)).toEqual({ problem: 'notTheme' })
})
