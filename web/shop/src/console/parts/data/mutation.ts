import { graphql } from '@/graphql/tada'

type Fragments = NonNullable<Parameters<typeof graphql>[1]>

type Text<Name extends string, Fields extends string> =
  `mutation ${Capitalize<Name>}($input: ${Capitalize<Name>}Input!) { ${Name}(input: $input) { ${Fields} userErrors { ...UserErrorFields } } }`

/**
 * The typed document of a mutation in the API's usual shape: `deleteWebhook` takes one `DeleteWebhookInput`. It selects
 * the payload's `fields` and its user errors, and the operation is named `DeleteWebhook`.
 */
export function mutation<const Name extends string, const Fields extends string = '', const Used extends Fragments = []>(
  name: Name,
  fields?: Fields,
  fragments?: Used,
) {
  const operation = name.charAt(0).toUpperCase() + name.slice(1)
  const selection = `${fields ?? ''} userErrors { ...UserErrorFields }`
  const text = `mutation ${operation}($input: ${operation}Input!) { ${name}(input: $input) { ${selection} } }`
  return graphql(text as Text<Name, Fields>, fragments)
}
