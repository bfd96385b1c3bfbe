import { describe, expect, it } from 'vitest'
import { cardLink, chosenVariant } from './productLink'
import { colourOf } from './swatches'
import { offeredVariants, pickerOptions, variantAfter } from './variants'

function variant(colour: string, size: string, inStock = true) {
  const options = [
    { name: 'Colour', value: colour },
    { name: 'Size', value: size },
  ]
  return { id: `${colour} ${size}`, options, inStock, draft: false }
}

const redS = variant('Red', 'S', false)
const redM = variant('Red', 'M')
const blueM = variant('Blue', 'M', false)
const blueL = variant('Blue', 'L')
const greenXl = variant('Green', 'XL')
const variants = [redS, redM, blueM, blueL, greenXl]
const options = [
  { name: 'Colour', values: ['Red', 'Blue', 'Green', 'Only in drafts'] },
  { name: 'Size', values: ['S', 'M', 'L', 'XL'] },
]

describe('the option picker', () => {
  it('marks each value by the variant it would give with the other choices', () => {
    const marks = pickerOptions(options, variants, redM).map(({ chosen, values }) => [
      chosen,
      values.map(({ value, availability }) => `${value} ${availability}`),
    ])
    expect(marks).toEqual([
      ['Red', ['Red available', 'Blue soldOut', 'Green unavailable']],
      ['M', ['S soldOut', 'M available', 'L unavailable', 'XL unavailable']],
    ])
  })

  it('keeps the other choices where that combination exists, even if it is sold out', () => {
    expect(variantAfter(variants, redM, { name: 'Colour', value: 'Blue' })).toBe(blueM)
  })

  it('changes the other choices where it does not exist, preferably to a variant in stock', () => {
    expect(variantAfter(variants, redS, { name: 'Colour', value: 'Blue' })).toBe(blueL)
  })

  it('reaches every variant from every other by choosing its values in order', () => {
    for (const from of variants) {
      for (const to of variants) expect(to.options.reduce((at, option) => variantAfter(variants, at, option), from)).toBe(to)
    }
  })

  it('offers no drafts, except as the preview of a product that has nothing else', () => {
    const draft = { ...blueL, draft: true }
    expect(offeredVariants([draft, redM])).toEqual([redM])
    expect(offeredVariants([draft])).toEqual([draft])
  })
})

describe('the variant in the URL', () => {
  it('is shown even if it is sold out', () => {
    expect(chosenVariant(variants, blueM.id)).toBe(blueM)
  })

  it('is the first in stock if the URL names none, or an unknown one', () => {
    for (const id of [undefined, 'deleted', ['a', 'b']]) expect(chosenVariant(variants, id)).toBe(redM)
    expect(chosenVariant([redS, blueM], undefined)).toBe(redS)
  })

  it('is set by a card only if there is a choice and the variant can be bought', () => {
    const queryOf = (inStock: boolean, variantCount: number) => cardLink({ id: 'v1', inStock, group: { slug: 'mug', variantCount } }).query
    expect([queryOf(true, 2), queryOf(false, 2), queryOf(true, 1)]).toEqual([{ variant: 'v1' }, {}, {}])
  })
})

it('a swatch has the merchant’s colour, or else that of a common name', () => {
  const colours = ['Red', 'Matte Black', 'Weiß', 'Black/Red'].map((value) => colourOf(value, [{ value: 'red', color: '#aa0000' }]))
  expect(colours).toEqual(['#aa0000', '#1a1a1a', '#ffffff', undefined])
})
