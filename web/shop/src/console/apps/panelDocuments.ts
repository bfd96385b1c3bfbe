import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

export const AppPanelQuery = graphql(`
  query AppPanel($appId: ID!, $place: AppPlace!, $objectId: ID!, $language: String!) {
    appPanel(appId: $appId, place: $place, objectId: $objectId, language: $language) {
      title
      text
      rows { label value url }
      actions { actionId label confirm }
      unavailable
    }
  }
`)

export const RunAppActionMutation = mutation('runAppAction', 'result { message url }')
