// The merchant's own questions: a product's inputs and the checkout's fields. The answers are sent as metadata.
import { html } from './dom.ts'
import type { Values } from './dom.ts'
import { field, money } from './views.ts'

type Question = {
  key: string
  label: string
  type: string
  required: boolean
  maxLength: number | null
  min: string | null
  max: string | null
  choices: string[]
  choiceLabels: string[]
  earliestDate?: string | null
  surcharge?: Parameters<typeof money>[0] | null
}

export function ask({ key, label, type, required, maxLength, min, max, choices, choiceLabels, earliestDate, surcharge }: Question) {
  const [name, rule] = [`field.${key}`, required && 'required']
  const text = surcharge ? `${label} (+${money(surcharge)})` : label
  if (type === 'BOOLEAN') return html`<label class="row"><input type="checkbox" name="${name}" value="true" ${rule} /> <span class="grow">${text}</span></label>`
  if (type === 'NUMBER') return field(text, name, html`type="number" step="any" min="${min}" max="${max}" ${rule}`)
  if (choices.length === 0) return field(text, name, html`type="${type === 'DATE' ? 'date' : 'text'}" min="${earliestDate}" maxlength="${maxLength}" ${rule}`)
  const options = choices.map((choice, index) => html`<option value="${choice}">${choiceLabels[index]}</option>`)
  return html`<label>${text} <select name="${name}" ${rule}><option value="">Select</option>${options}</select></label>`
}

export const answers = (questions: Question[], value: Values) => questions.map(({ key }) => ({ key, value: value(`field.${key}`).trim() || null }))
