import { expect, it } from 'vitest'
import { shadeOf } from '@/shop/accent'
import { PLAIN_THEME } from '@/shop/useShop'
import { SHIPPED } from './shipped'
import { readTheme, writeTheme } from './themeFile'
import { formOf, inputOf, poorContrasts } from './themeForm'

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
