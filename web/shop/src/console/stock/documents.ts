import { graphql } from '@/graphql/tada'

export const LocationsQuery = graphql(`
  query Locations {
    locations { id name sellsOnline isDefault }
  }
`)
