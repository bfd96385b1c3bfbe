import { graphql } from '@/graphql/tada'

/** Counts of items that need attention, polled while the console is open. */
export const HealthQuery = graphql(`
  query Health {
    queues {
      service
      name
      ready
      inFlight
      delayed
      deadLetters
    }
    outboxes {
      service
      pending
      oldestAgeS
      failed
      lastError
    }
    stuck: sagas(first: 100, status: "STUCK") {
      items {
        id
      }
      nextCursor
    }
  }
`)

/** The account behind an actor id of the audit log. */
export const OperatorQuery = graphql(`
  query Operator($id: ID!) {
    user(id: $id) {
      id
      email
    }
  }
`)

export const UsedPagesQuery = graphql(`
  query UsedPages {
    importedOrders(first: 1) { edges { cursor } }
    withdrawals(first: 1) { edges { cursor } }
    abandonedCheckouts(first: 1) { edges { cursor } }
  }
`)
