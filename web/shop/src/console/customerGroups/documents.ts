import { graphql } from '@/graphql/tada'

export const CustomerGroupsQuery = graphql(`
  query CustomerGroups {
    customerGroups {
      id
      name
      showNetPrices
      memberCount
    }
  }
`)

export const GroupMembersQuery = graphql(`
  query GroupMembers($groupId: ID!, $after: String) {
    customerGroupMembers(groupId: $groupId, first: 50, after: $after) {
      edges {
        node {
          accountId
          email
        }
      }
      pageInfo { ...PageInfoFields }
    }
  }
`)

export const AccountGroupQuery = graphql(`
  query AccountGroup($accountId: ID!) {
    customerGroupMembership(accountId: $accountId) {
      groupId
    }
  }
`)

export const CreateCustomerGroupMutation = graphql(`
  mutation CreateCustomerGroup($input: CreateCustomerGroupInput!) {
    createCustomerGroup(input: $input) {
      customerGroup {
        id
      }
      userErrors { ...UserErrorFields }
    }
  }
`)

export const UpdateCustomerGroupMutation = graphql(`
  mutation UpdateCustomerGroup($input: UpdateCustomerGroupInput!) {
    updateCustomerGroup(input: $input) {
      customerGroup {
        id
      }
      userErrors { ...UserErrorFields }
    }
  }
`)

export const DeleteCustomerGroupMutation = graphql(`
  mutation DeleteCustomerGroup($input: DeleteCustomerGroupInput!) {
    deleteCustomerGroup(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export const SetCustomerGroupMutation = graphql(`
  mutation SetCustomerGroup($input: SetCustomerGroupInput!) {
    setCustomerGroup(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)
