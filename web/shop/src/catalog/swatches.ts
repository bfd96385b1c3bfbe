/** Common colours by their English and German names. CSS's own are too garish for products. */
export const COLOURS = Object.entries({
  '#1a1a1a': 'black schwarz',
  '#ffffff': 'white weiß weiss',
  '#8c8f91': 'grey gray grau',
  '#3d4144': 'charcoal anthracite anthrazit',
  '#c7cacd': 'silver chrome silber chrom',
  '#cfa93f': 'gold',
  '#b56f40': 'copper kupfer',
  '#c62b2b': 'red rot',
  '#721c30': 'burgundy maroon bordeaux weinrot',
  '#f09ab8': 'pink rosa',
  '#ee7d22': 'orange',
  '#f4d03a': 'yellow gelb',
  '#35854a': 'green grün',
  '#6c7039': 'olive oliv',
  '#a9e0c8': 'mint',
  '#1c7c80': 'teal petrol',
  '#3fc4c4': 'turquoise türkis',
  '#2a62bd': 'blue blau',
  '#1c2a4d': 'navy marine dunkelblau',
  '#74439c': 'purple violet lila violett',
  '#6d452a': 'brown braun',
  '#c4a276': 'tan khaki camel',
  '#e2d3b7': 'beige sand',
  '#f7f1de': 'cream ivory creme',
})

export const isColourOption = (name: string) => /colou?r|farbe|couleur|kleur/i.test(name)

/** An option value's colour as #rrggbb: the merchant's, or else that of a common colour name, whatever its finish. */
export function colourOf(value: string, swatches: readonly { value: string; color: string }[]): string | undefined {
  const name = value.trim().toLowerCase()
  const own = swatches.find((swatch) => swatch.value.toLowerCase() === name)
  const plain = name.replace(/^(matte?|glossy?) /, '')
  return own?.color ?? COLOURS.find(([, names]) => names.split(' ').includes(plain))?.[0]
}
