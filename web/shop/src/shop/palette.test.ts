import { expect, it } from 'vitest'
import { contrast, rgbOf } from './colors'
import { tokensOf } from './palette'

const ratio = (one = '', other = '') => contrast(rgbOf(one), rgbOf(other))
const LEVELS = ['00', '55', 'aa', 'ff']
const COLORS = LEVELS.flatMap((red) => LEVELS.flatMap((green) => LEVELS.map((blue) => `#${red}${green}${blue}`)))

it('keeps the three colours, readable or not', () => {
  for (const accent of ['#c2410c', '#ffee00']) {
    expect(tokensOf({ background: '#ffffff', text: '#999999', accent })).toMatchObject({
      '--ui-bg': '#ffffff',
      '--ui-text-highlighted': '#999999',
      '--ui-primary': accent,
    })
  }
})

it('derives only readable pairs from readable colours, and a readable button from any accent', () => {
  let checked = 0
  for (const background of ['#ffffff', '#f3f0e4', '#ffd6e0', '#0c0d10', '#274a35']) {
    for (const [at, accent] of COLORS.entries()) {
      const texts = COLORS.filter((color) => ratio(color, background) >= 4.5)
      const tokens = tokensOf({ background, text: texts[at % texts.length] ?? '', accent })
      const inks = ['--ui-text', '--ui-text-toned', '--ui-text-muted', '--ui-text-dimmed', ...(texts.includes(accent) ? ['--ui-primary'] : [])]
      const pairs = [
        ...inks.flatMap((ink) => ['--ui-bg', '--ui-bg-muted', '--ui-bg-elevated', '--accent-tint'].map((ground) => [ink, ground])),
        ['--on-accent', '--ui-primary'],
        ['--on-accent', '--accent-hover'],
      ]
      expect(pairs.filter(([ink = '', ground = '']) => ratio(tokens[ink], tokens[ground]) < 4.5), `${accent} on ${background}`).toEqual([])
      checked += pairs.length
    }
  }
  expect(checked).toBeGreaterThan(5_000)
})
