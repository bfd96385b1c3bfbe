import type { CombinedError } from '@urql/core'

/** A user error: a rejection that the shopper can act on. */
export interface UserError {
  code: string
  field: string[] | null
  message: string
}

/** Whether a GraphQL error has this code, such as `UNAUTHENTICATED`. */
export function hasCode(error: CombinedError, code: string): boolean {
  return error.graphQLErrors.some((fault) => fault.extensions.code === code)
}

/** The errors that belong to fields, in the shape that Nuxt UI's form takes: `form.setErrors(fieldErrors(errors))`. */
export function fieldErrors(errors: readonly UserError[], translate: (error: UserError) => string) {
  return errors
    .filter((error) => error.field?.length)
    .map((error) => ({ name: (error.field ?? []).join('.'), message: translate(error) }))
}

/** The errors without a field, which are shown beside the button. */
export function generalErrors(errors: readonly UserError[]): UserError[] {
  return errors.filter((error) => !error.field?.length)
}
