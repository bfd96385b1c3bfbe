import { graphql } from '@/graphql/tada'
import type { ResultOf, VariablesOf } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

export const ImportRowFields = graphql(`
  fragment ImportRowFields on ProductImport @_unmask {
    id
    fileName
    kind: recordKind
    status
    currencyCode
    encoding
    decimalSeparator
    resetStock
    keepEdits
    downloadImages
    publishReviews
    headingMap {
      from
      to
    }
    failure {
      message
    }
    summary {
      kind: recordKind
      total
      processed
      created
      changed
      unchanged
      skipped
      refused
      notices
      unmoderatedReviews
      images
      imagesDownloaded
      imagesFailed
      totals { ...MoneyFields }
      samplePrices {
        line
        name
        price { ...MoneyFields }
      }
    }
  }
`)

export const ImportFields = graphql(
  `
    fragment ImportFields on ProductImport @_unmask {
      ...ImportRowFields
      standardHeadings
      failure {
        code
        headings
        unknownHeadings
      }
      summary {
        format
        encoding
        headings
        unusedColumns
        createdProducts
        drafts
        stockKept
        createdCategories
        categoryPaths
      }
    }
  `,
  [ImportRowFields],
)

export const ImportQuery = graphql(
  `
    query ProductImport($id: ID!) {
      productImport(id: $id) {
        ...ImportFields
      }
    }
  `,
  [ImportFields],
)

export const RecentImportsQuery = graphql(`
  query RecentImports {
    productImports {
      id
      fileName
      status
      createdAt
    }
  }
`)

export const ImportLinesQuery = graphql(`
  query ImportLines($id: ID!, $kind: ProductImportLineKind!, $after: String) {
    productImportLines(id: $id, kind: $kind, first: 50, after: $after) {
      nextCursor
      items {
        line
        sku
        name
        message
        price { ...MoneyFields }
        shortOrderIds
        changes {
          field
          locationName
          from
          to
        }
      }
    }
  }
`)

export const OrderNumberQuery = graphql(`
  query ImportOrderNumber($id: ID!) {
    order(id: $id) {
      id
      number
    }
  }
`)

export const ExportQuery = graphql(`
  query ProductExport($after: String, $decimalSeparator: DecimalSeparator) {
    productExport(after: $after, decimalSeparator: $decimalSeparator) {
      csv
      variantCount
      nextCursor
    }
  }
`)

export const CreateImportMutation = mutation('createProductImport', 'productImport { id chunkBytes }')

export const PreviewImportMutation = mutation('previewProductImport', 'productImport { ...ImportFields }', [ImportFields])

export const StartImportMutation = mutation('startProductImport', 'productImport { ...ImportFields }', [ImportFields])

export const CancelImportMutation = mutation('cancelProductImport', 'productImport { ...ImportFields }', [ImportFields])

export type Import = NonNullable<ResultOf<typeof ImportQuery>['productImport']>
export type ImportRow = ResultOf<typeof ImportRowFields>
export type Kind = NonNullable<ImportRow['kind']>
export type Summary = NonNullable<Import['summary']>
export type LineKind = VariablesOf<typeof ImportLinesQuery>['kind']
export type Settings = Pick<Import, 'currencyCode' | 'encoding' | 'decimalSeparator' | 'resetStock' | 'keepEdits' | 'downloadImages' | 'publishReviews' | 'headingMap'>
