import { AddressFields } from '@/checkout/documents'
import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

export const LocationsQuery = graphql(`
  query Locations {
    locations { id name sellsOnline isDefault address { ...AddressFields } }
  }
`, [AddressFields])

const StockFields = graphql(`
  fragment StockFields on Stock @_unmask {
    onHand committed available incoming complete
    levels { locationId onHand incoming }
  }
`)

export const StockRowFields = graphql(`
  fragment StockRowFields on Product @_unmask {
    id name sku barcode imageUrl draft stockPolicy stockQuantity inStock lowStockThreshold
    components { productId }
    stock { ...StockFields }
  }
`, [StockFields])

export const StockListQuery = graphql(`
  query StockList($first: Int!, $filter: ProductFilter) {
    products(first: $first, filter: $filter) {
      edges { node { ...StockRowFields } }
      pageInfo { ...PageInfoFields }
    }
  }
`, [StockRowFields])

export const GridRowFields = graphql(`
  fragment GridRowFields on Product @_unmask {
    ...StockRowFields
    version weightGrams tariffCode originCountry
    price: basePrice { ...MoneyFields }
    compareAtPrice: baseCompareAtPrice { ...MoneyFields }
    cost { ...MoneyFields }
  }
`, [StockRowFields])

export const GridQuery = graphql(`
  query Grid($after: String, $filter: ProductFilter, $sort: ProductSort) {
    products(first: 50, after: $after, filter: $filter, sort: $sort) {
      edges { node { ...GridRowFields } }
      pageInfo { ...PageInfoFields }
    }
  }
`, [GridRowFields])

export const GridOfGroupQuery = graphql(`
  query GridOfGroup($id: ID!) {
    productGroup(id: $id) { id variants { ...GridRowFields } }
  }
`, [GridRowFields])

export const GridBySkuQuery = graphql(`
  query GridBySku($skus: [String!]!) {
    productsBySku(skus: $skus) { ...GridRowFields }
  }
`, [GridRowFields])

export const ShortOrderFields = graphql(`
  fragment ShortOrderFields on ShortOrder @_unmask { orderId quantity order { id number } }
`)

/** It reads every stock field that other parts of the product's page show, so that they follow a count. */
export const VariantStockQuery = graphql(`
  query VariantStock($id: ID!) {
    product(id: $id) {
      ...StockRowFields
      backorderedQuantity expectedOn
      stock { shortOrders { ...ShortOrderFields } }
    }
  }
`, [StockRowFields, ShortOrderFields])

export const StockMovementsQuery = graphql(`
  query StockMovements($id: ID!, $after: String) {
    product(id: $id) {
      id
      stockMovements(first: 10, after: $after) {
        edges { node { id locationName change kind reason actor orderId order { id number } at } }
        pageInfo { ...PageInfoFields }
      }
    }
  }
`)

export const IncomingFields = graphql(`
  fragment IncomingFields on IncomingStock @_unmask { id locationId quantity expectedOn product { id name sku imageUrl } }
`)

export const IncomingStockQuery = graphql(`
  query IncomingStock($productId: ID, $after: String) {
    incomingStock(productId: $productId, first: 100, after: $after) {
      edges { node { ...IncomingFields } }
      pageInfo { ...PageInfoFields }
    }
  }
`, [IncomingFields])

export const StockExportQuery = graphql(`
  query StockExport($after: String) {
    stockExport(after: $after) { csv nextCursor }
  }
`)

export const CountStockMutation = graphql(`
  mutation CountStock($input: CountStockInput!) {
    countStock(input: $input) {
      results {
        stock { ...StockFields shortOrders { ...ShortOrderFields } }
        userErrors { ...UserErrorFields }
      }
      userErrors { ...UserErrorFields }
    }
  }
`, [StockFields, ShortOrderFields])

export const AdjustOnHandMutation = mutation('adjustOnHand')

export const TransferStockMutation = mutation('transferStock')

export const CreateIncomingStockMutation = mutation('createIncomingStock')

export const UpdateIncomingStockMutation = mutation('updateIncomingStock')

export const ReceiveStockMutation = mutation('receiveStock')

export const CreateLocationMutation = mutation('createLocation')

export const UpdateLocationMutation = mutation('updateLocation')

export const DeleteLocationMutation = mutation('deleteLocation')

export const LowStockQuery = graphql(`
  query LowStock {
    products(first: 0, filter: { lowStock: true, grouped: false, includeDrafts: true, includeUnlisted: true }) {
      totalCount
      totalCountIsExact
    }
  }
`)
