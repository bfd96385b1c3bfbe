import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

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

export const CreateCustomerGroupMutation = mutation('createCustomerGroup', 'customerGroup { id }')

export const UpdateCustomerGroupMutation = mutation('updateCustomerGroup', 'customerGroup { id }')

export const DeleteCustomerGroupMutation = mutation('deleteCustomerGroup')

export const SetCustomerGroupMutation = mutation('setCustomerGroup')
