import { Client, fetchExchange } from '@urql/core'
import { provideClient } from '@urql/vue'
import { mount } from '@vue/test-utils'
import { defineComponent, h } from 'vue'
import type { Plugin } from 'vue'

/** A request as the gateway receives it. */
export interface MockRequest {
  operationName: string
  // eslint-disable-next-line @typescript-eslint/no-explicit-any -- each operation has its own
  variables: Record<string, any>
}

interface Fault {
  message: string
  path?: (string | number)[]
  extensions?: { code: string }
}

/** For tests: a response with a GraphQL error, and partial or no data. */
export class ErrorResponse {
  constructor(
    readonly data: unknown,
    readonly fault: Fault = { message: 'a service is down' },
  ) {}
}

const bodyOf = (result: unknown) =>
  result instanceof ErrorResponse ? { data: result.data, errors: [result.fault] } : { data: result }

/** For tests: mounts a composable against a mock gateway. If `respond` throws, the connection is lost. */
export function onTestPage<Used>(use: () => Used, respond: (request: MockRequest) => unknown, plugins: Plugin[] = []) {
  const client = new Client({
    url: 'http://shop.example/graphql',
    preferGetMethod: false,
    exchanges: [fetchExchange],
    fetch: async (_, init) => Response.json(bodyOf(await respond(JSON.parse(String(init?.body))))),
  })
  let used: Used | undefined
  const Inner = defineComponent(() => {
    used = use()
    return () => null
  })
  const page = mount(
    defineComponent(() => {
      provideClient(client)
      return () => h(Inner)
    }),
    { global: { plugins } },
  )
  if (used === undefined) throw new Error('nothing was mounted')
  return { used, page }
}
