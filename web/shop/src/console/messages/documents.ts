import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

export const DeadLettersQuery = graphql(`
  query DeadLetters($first: Int!, $after: String, $queue: String, $about: String) {
    deadLetters(first: $first, after: $after, queue: $queue, about: $about) {
      items {
        id
        service
        queue
        eventId
        eventType
        correlationId
        reason
        attempts
        deadAt
      }
      nextCursor
      total
      unreachable
    }
  }
`)

export const DeadLetterQuery = graphql(`
  query DeadLetter($service: String!, $queue: String!, $id: ID!) {
    deadLetter(service: $service, queue: $queue, id: $id) {
      id
      service
      queue
      eventId
      eventType
      correlationId
      exchange
      routingKey
      reason
      attempts
      deadAt
      body
    }
    operatorActs(about: $id) {
      id
      actedAt
      actor
      action
      reason
      outcome
    }
  }
`)

export const ReplayMutation = mutation(
  'replayDeadLetters',
  `
    handled {
      items {
        id
        service
        queue
      }
      missing
      more
      until
    }
  `,
)

export const DiscardMutation = mutation(
  'discardDeadLetters',
  `
    handled {
      items {
        id
        service
        queue
      }
      missing
      more
      until
    }
  `,
)

export const OutboxQuery = graphql(`
  query Outbox($first: Int!, $after: String, $service: String, $status: UnsentStatus) {
    outboxes {
      service
      pending
      oldestAgeS
      failed
      lastError
    }
    outboxEvents(first: $first, after: $after, service: $service, status: $status) {
      items {
        eventId
        service
        eventType
        correlationId
        failed
        attempts
        recordedAt
        lastError
      }
      nextCursor
    }
  }
`)

export const OutboxEventQuery = graphql(`
  query OutboxEvent($service: String!, $eventId: ID!) {
    outboxEvent(service: $service, eventId: $eventId) {
      eventId
      service
      eventType
      exchange
      routingKey
      correlationId
      failed
      attempts
      recordedAt
      nextAttemptAt
      lastError
      body
    }
    operatorActs(about: $eventId) {
      id
      actedAt
      actor
      action
      reason
      outcome
    }
  }
`)

export const RetryOutboxMutation = mutation('retryOutboxEvent', 'event { eventId failed }')

export const DiscardOutboxMutation = mutation('discardOutboxEvent', 'event { eventId }')

export const ActsQuery = graphql(`
  query OperatorActs($first: Int!, $after: ID) {
    operatorActs(first: $first, after: $after) {
      id
      service
      actedAt
      actor
      action
      subjectId
      queue
      eventId
      reason
      outcome
    }
  }
`)

export const CorrelatedOrderQuery = graphql(`
  query CorrelatedOrder($id: String!) {
    orders(first: 1, q: $id) {
      edges {
        node {
          id
        }
      }
    }
  }
`)
