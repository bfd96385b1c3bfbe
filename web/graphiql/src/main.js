import { createTransport } from '@graphiql/toolkit'
import { GraphiQL } from 'graphiql'
import 'graphiql/setup-workers/vite'
import 'graphiql/style.css'
import { createClient } from 'graphql-ws'
import { createElement } from 'react'
import { createRoot } from 'react-dom/client'
import './page.css'

const welcome = `# Prost's GraphQL API.
# Ctrl-Enter runs the operation under the cursor.
#
# registerUser and loginUser return a token.
# Add it under "Headers" below:
#
#   { "Authorization": "Bearer <token>" }

query FirstProducts {
  products(first: 5) {
    edges {
      node {
        id
        name
        price { amount currencyCode }
        inStock
      }
    }
    pageInfo { hasNextPage endCursor }
  }
}
`

// The headers are also the payload of connection_init, so that subscriptions use the same token.
const scheme = location.protocol === 'https:' ? 'wss:' : 'ws:'
let headers = {}
const subscriptionClient = createClient({ url: `${scheme}//${location.host}/graphql`, connectionParams: () => headers })
const transport = createTransport({ url: '/graphql', supportedMethods: ['POST'], subscriptionClient })
const send = transport.send.bind(transport)
transport.send = (request) => {
  headers = request.headers
  return send(request)
}

createRoot(document.getElementById('graphiql')).render(
  createElement(GraphiQL, { transport, defaultQuery: welcome, defaultEditorToolsVisibility: 'headers' }),
)
