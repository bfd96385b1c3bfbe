import { useI18n } from 'vue-i18n'
import type { UserError } from '@/graphql/errors'
import { useFormat } from '@/ui/useFormat'
import { readInteger } from './numbers'

/** A broken rule of a form. `problem` names a text below `<domain>.problems`. */
export interface Problem {
  name: string
  problem: string
  min?: number
  max?: number
}

export const isBlank = (text: string) => text.trim() === ''

/** Checks an optional whole number. */
export const integerProblem = (name: string, text: string, min: number, max: number): Problem | false =>
  !isBlank(text) && readInteger(text, min, max) === null && { name, problem: 'integer', min, max }

export const lengthProblem = (name: string, text: string, max: number): Problem | false =>
  [...text.trim()].length > max && { name, problem: 'tooLong', max }

/** Translates problems into the errors that a `FieldForm` shows. */
export function useProblemTexts(domain: string) {
  const { t } = useI18n()
  const { number } = useFormat()
  return (problems: readonly Problem[]) =>
    problems.map(({ name, problem, min = 0, max = 0 }) => ({
      name,
      message: t(`${domain}.problems.${problem}`, { min: number(min), max: number(max) }),
    }))
}

/** Splits the server's errors into those at one of the form's `fields` and the others. */
export function splitErrors(errors: readonly UserError[], fields: readonly string[]) {
  const placed = errors.map((error) => {
    const name = error.field?.find((part) => fields.includes(part))
    return { ...error, field: name ? [name] : null }
  })
  return { atFields: placed.filter(({ field }) => field), general: placed.filter(({ field }) => !field) }
}

/** For a form that would overwrite what was saved after it opened. */
export const CHANGED_ELSEWHERE: UserError = { code: 'CHANGED_ELSEWHERE', field: null, message: 'this was changed elsewhere' }
