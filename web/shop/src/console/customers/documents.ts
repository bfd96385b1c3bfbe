import { AddressFields } from '@/checkout/documents'
import { graphql } from '@/graphql/tada'
import { CurrentGoodsFields } from '@/orders/currentFields'
import { OrderRowFields } from '../orders/documents'
import { mutation } from '../parts/data/mutation'

export const CustomerFields = graphql(
  `
    fragment CustomerFields on Customer @_unmask {
      id
      email
      name
      phone
      note
      tags
      addresses {
        ...AddressFields
      }
      newsletterConsentAt
      accountId
      orderCount
      totalSpent { ...MoneyFields }
      lastOrder {
        id
        createdAt
      }
      lastImportedOrder {
        id
        createdAt
      }
      createdAt
    }
  `,
  [AddressFields],
)

export const CustomerPageFields = graphql(
  `
    fragment CustomerPageFields on Customer @_unmask {
      ...CustomerFields
      savedAddresses {
        ...AddressFields
      }
      erasureRequestedAt
      erasureDelays {
        orderId
        orderNumber
        reason
        until
      }
    }
  `,
  [AddressFields, CustomerFields],
)

export const CustomerAccountFields = graphql(`
  fragment CustomerAccountFields on User @_unmask {
    id
    email
    emailVerified
    username
    role
    permissions
    isGuest
  }
`)

export const CustomersQuery = graphql(
  `
    query Customers($first: Int!, $after: String, $q: String, $tag: String, $consent: Boolean, $hasAccount: Boolean, $minOrders: Int) {
      customers(first: $first, after: $after, q: $q, tag: $tag, newsletterConsent: $consent, hasAccount: $hasAccount, minOrders: $minOrders) {
        edges {
          node {
            ...CustomerFields
          }
        }
        pageInfo { ...PageInfoFields }
      }
    }
  `,
  [CustomerFields],
)

export const CustomersByIdsQuery = graphql(
  `
    query CustomersByIds($ids: [ID!]!) {
      customersByIds(ids: $ids) {
        ...CustomerFields
      }
    }
  `,
  [CustomerFields],
)

export const CustomerQuery = graphql(
  `
    query Customer($id: ID!) {
      customer(id: $id) {
        ...CustomerPageFields
      }
    }
  `,
  [CustomerPageFields],
)

export const CustomerAccountQuery = graphql(
  `
    query CustomerAccount($id: ID!) {
      user(id: $id) {
        ...CustomerAccountFields
      }
    }
  `,
  [CustomerAccountFields],
)

export const CustomerOrdersQuery = graphql(
  `
    query CustomerOrders($id: ID!, $after: String) {
      orders(customerId: $id, view: ALL, first: 15, after: $after) {
        edges {
          node {
            ...OrderRowFields
            items {
              id
              editId
              unshippedQuantity
            }
            edits {
              id
              returnId
            }
            goods: current {
              ...CurrentGoodsFields
            }
          }
        }
        pageInfo { ...PageInfoFields }
      }
    }
  `,
  [OrderRowFields, CurrentGoodsFields],
)

export const CustomerDataQuery = graphql(`
  query CustomerData($id: ID!) {
    customerData(id: $id)
  }
`)

export const CreateCustomerMutation = mutation('createCustomer', 'customer { id }')

export const UpdateCustomerMutation = mutation('updateCustomer', 'customer { ...CustomerPageFields }', [CustomerPageFields])

export const TagCustomersMutation = mutation('tagCustomers')

export const EraseCustomerMutation = mutation('eraseCustomer')

export const CorrectEmailMutation = graphql(
  `
    mutation CorrectEmail($input: UpdateProfileInput!) {
      updateProfile(input: $input) {
        user {
          ...CustomerAccountFields
        }
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [CustomerAccountFields],
)

export const SetRoleMutation = mutation('setUserRole', 'user { ...CustomerAccountFields }', [CustomerAccountFields])
