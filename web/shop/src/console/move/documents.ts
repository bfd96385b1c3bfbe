import { graphql } from '@/graphql/tada'
import type { ResultOf } from '@/graphql/tada'
import { ImportRowFields } from '../imports/documents'
import { mutation } from '../parts/data/mutation'

export const MoveImportsQuery = graphql(
  `
    query MoveImports {
      productImports {
        ...ImportRowFields
      }
    }
  `,
  [ImportRowFields],
)

export const MoveReportQuery = graphql(`
  query MoveReport {
    moveReport {
      kinds {
        kind: recordKind
        format
        importedAt
        isComplete
        sourceCount
        shopCount
        totals {
          source { ...MoneyFields }
          shop { ...MoneyFields }
        }
        leftOut {
          fileName
          line
          message
        }
      }
      remoteImages
      brokenUrlCount
      brokenUrls {
        path
        target
      }
    }
  }
`)

export const MoveProofQuery = graphql(`
  query MoveProof {
    moveProof {
      orderCount
      sameCount
      hasApps
      differences {
        cause
        countryCode
        regionName
        setting
        orderCount
        orderNumber
        was { ...MoneyFields }
        wouldBe { ...MoneyFields }
      }
    }
  }
`)

export const ProposeZonesMutation = mutation('proposeZones', 'productImport { id }')

export const FetchShopMutation = mutation(
  'fetchShop',
  `
    fetch {
      productImport {
        id
        fileName
      }
      fetched
      total
      complete
      retryAfterSeconds
      retryReason
    }
  `,
)

export const SetCurrencyMutation = graphql(`
  mutation SetCurrency($input: UpdateShopInput!) {
    updateShop(input: $input) {
      userErrors { ...UserErrorFields }
    }
  }
`)

export type Report = ResultOf<typeof MoveReportQuery>['moveReport']
