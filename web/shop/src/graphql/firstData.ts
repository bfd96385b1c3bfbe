// The query results that the gateway sends in a public page's HTML. Part of the head start, so it imports no library.
import { wantsTranslation } from '@/app/i18n/preferred'

interface Result {
  operationName: string
  variables?: object
  data: object
}

let results = JSON.parse(document.getElementById('first-data')?.textContent ?? '[]') as Result[]
// Only this result has no texts.
if (wantsTranslation) results = results.filter(({ operationName }) => operationName === 'Selling')

/** Returns a query's data once, if the page came with it. */
export function takeFirstData(name: string | undefined, matches: (variables: object) => boolean = () => true): object | undefined {
  const found = results.find(({ operationName, variables }) => operationName === name && matches(variables ?? {}))
  results = results.filter((result) => result !== found)
  return found?.data
}

/** Results that the first page did not use would be outdated on a later one. */
export function dropFirstData() {
  results = []
}
