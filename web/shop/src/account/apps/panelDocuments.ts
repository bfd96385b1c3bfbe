import { graphql } from '@/graphql/tada'

export const AccountPanelQuery = graphql(`
  query AccountPanel($appId: ID!, $language: String!) {
    accountPanel(appId: $appId, language: $language) {
      title
      text
      rows { label value url }
      unavailable
    }
  }
`)
