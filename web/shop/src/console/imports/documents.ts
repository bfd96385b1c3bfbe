import { graphql } from '@/graphql/tada'
import type { ResultOf, VariablesOf } from '@/graphql/tada'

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

export const CreateImportMutation = graphql(`
  mutation CreateProductImport($input: CreateProductImportInput!) {
    createProductImport(input: $input) {
      productImport {
        id
        chunkBytes
      }
      userErrors { ...UserErrorFields }
    }
  }
`)

export const PreviewImportMutation = graphql(
  `
    mutation PreviewProductImport($input: PreviewProductImportInput!) {
      previewProductImport(input: $input) {
        productImport {
          ...ImportFields
        }
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [ImportFields],
)

export const StartImportMutation = graphql(
  `
    mutation StartProductImport($input: StartProductImportInput!) {
      startProductImport(input: $input) {
        productImport {
          ...ImportFields
        }
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [ImportFields],
)

export const CancelImportMutation = graphql(
  `
    mutation CancelProductImport($input: CancelProductImportInput!) {
      cancelProductImport(input: $input) {
        productImport {
          ...ImportFields
        }
        userErrors { ...UserErrorFields }
      }
    }
  `,
  [ImportFields],
)

export type Import = NonNullable<ResultOf<typeof ImportQuery>['productImport']>
export type ImportRow = ResultOf<typeof ImportRowFields>
export type Kind = NonNullable<ImportRow['kind']>
export type Summary = NonNullable<Import['summary']>
export type LineKind = VariablesOf<typeof ImportLinesQuery>['kind']
export type Settings = Pick<Import, 'currencyCode' | 'encoding' | 'decimalSeparator' | 'resetStock' | 'keepEdits' | 'downloadImages' | 'publishReviews' | 'headingMap'>
