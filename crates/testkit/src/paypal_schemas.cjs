// Reads [model, JSON text] pairs from stdin, and prints those that do not fit the schemas of PayPal's official SDK.
const { isDeepStrictEqual } = require('node:util')
const { validateAndMap, validateAndUnmap } = require('@apimatic/schema')

// The SDK accepts any string as an enum's value. Before it loads, make its enums strict.
const SDK = `${process.cwd()}/node_modules/@paypal/paypal-server-sdk/dist/cjs`
const lenient = require(`${SDK}/schema.js`)
require.cache[require.resolve(`${SDK}/schema.js`)].exports = { ...lenient, stringEnum: (values) => lenient.stringEnum(values) }

for (const [model, text] of JSON.parse(require('node:fs').readFileSync(0, 'utf8'))) {
  const schema = require(`${SDK}/models/${model}.js`)[`${model}Schema`]
  const { errors, result } = validateAndMap(JSON.parse(text), schema)
  // The SDK drops unknown fields, so a value with one does not survive the round trip.
  const kept = errors || JSON.parse(JSON.stringify(validateAndUnmap(result, schema).result))
  if (!isDeepStrictEqual(kept, JSON.parse(text))) console.log(model, text)
}
