// The checkout's address form, whose fields depend on the country.
import { graphql, request } from '../api.ts'
import { html, on, render } from '../dom.ts'
import type { Markup, Values } from '../dom.ts'
import { shopper } from '../session.ts'
import { field } from '../views.ts'

const Countries = graphql(`query Countries { countries { code name } destinations { countryCode } }`)
const Country = graphql(`query Country($code: String!) { country(code: $code) { fields { name required } regions { code name } } }`)

const options = (places: { code: string; name: string }[]) => [
  html`<option value="">Select</option>`,
  places.toSorted((a, b) => a.name.localeCompare(b.name)).map(({ code, name }) => html`<option value="${code}">${name}</option>`),
]

export async function showAddressForm(questions: Markup[]) {
  const { countries, destinations } = await request(Countries, {})
  // A shop without zones ships everywhere, and a zone without a country is the rest of the world.
  const served = countries.filter(({ code }) => destinations.length === 0 || destinations.some(({ countryCode }) => (countryCode ?? code) === code))
  render('#address', html`
    ${field('Email', 'email', html`type="email" autocomplete="email" required value="${shopper?.email}" ${shopper?.isGuest === false && 'readonly'}`)}
    ${field('Full name', 'fullName', html`autocomplete="name" required`)}
    <label>Country <select name="countryCode" autocomplete="country" required>${options(served)}</select></label>
    ${field('Street', 'line1', html`autocomplete="address-line1" required`)}
    <section id="place"></section>
    ${questions}
    <button>Continue</button>`)

  on('change', '[name=countryCode]', async (value) => {
    const code = value('countryCode')
    const { country } = await request(Country, { code })
    if (code !== value('countryCode')) return
    render('#place', country?.fields.map(({ name, required }) => {
      const rule = required && 'required'
      if (name === 'CITY') return field('City', 'city', html`autocomplete="address-level2" ${rule}`)
      if (name === 'POSTAL_CODE') return field('Postal code', 'postalCode', html`autocomplete="postal-code" ${rule}`)
      if (country.regions.length === 0) return field('State or region', 'regionCode', html`autocomplete="address-level1" ${rule}`)
      return html`<label>State or region <select name="regionCode" autocomplete="address-level1" ${rule}>${options(country.regions)}</select></label>`
    }))
  })
}

export const readAddress = (value: Values) => ({
  fullName: value('fullName'),
  line1: value('line1'),
  city: value('city'),
  regionCode: value('regionCode') || null,
  postalCode: value('postalCode'),
  countryCode: value('countryCode'),
})
