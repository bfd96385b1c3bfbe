import { graphql } from '@/graphql/tada'
import { mutation } from '../parts/data/mutation'

/** A row of the product list: a product, represented by one of its variants. */
export const ProductRowFields = graphql(`
  fragment ProductRowFields on Product @_unmask {
    id
    sku
    imageUrl
    brand
    unlisted
    lowStockThreshold
    category {
      id
      name
    }
    group {
      id
      name
      variantCount
      draftCount
      stockQuantity
      inStock
      minPrice { ...MoneyFields }
      maxPrice { ...MoneyFields }
    }
  }
`)

export const VariantRowFields = graphql(`
  fragment VariantRowFields on Product @_unmask {
    taxClass
    id
    sku
    imageUrl
    draft
    options {
      name
      value
    }
    price: basePrice { ...MoneyFields }
    stockQuantity
    stockPolicy
    inStock
    backorderedQuantity
    lowStockThreshold
  }
`)

export const ProductFormFields = graphql(
  `
    fragment ProductFormFields on Product @_unmask {
      ...VariantRowFields
      name
      description
      images
      version
      brand
      tags
      barcode
      weightGrams
      requiresShipping
      components { productId }
      taxClass
      shippingClass
      tariffCode
      originCountry
      unlisted
      finalSale
      quantityRule {
        min
        max
        step
      }
      cost {
        amount
      }
      categories {
        id
      }
      compareAtPrice: baseCompareAtPrice { ...MoneyFields }
      lowestPriorPrice: baseLowestPriorPrice { ...MoneyFields }
      priceHistory {
        price { ...MoneyFields }
        endedAt
      }
      netContent {
        amount
        unit
      }
      group {
        id
        name
        slug
        descriptionHtml
        manufacturer
        safetyInformation
        relatedGroups {
          id
          name
        }
        seoTitle
        seoDescription
        imageAlts {
          url
          alt
        }
        swatches {
          value
          color
        }
        images
        version
        variantCount
        draftCount
        options {
          name
          values
        }
      }
    }
  `,
  [VariantRowFields],
)

export const ProductTableQuery = graphql(
  `
    query ProductTable($first: Int!, $after: String, $filter: ProductFilter, $sort: ProductSort) {
      products(first: $first, after: $after, filter: $filter, sort: $sort) {
        edges {
          node {
            ...ProductRowFields
          }
        }
        pageInfo { ...PageInfoFields }
        totalCount
        totalCountIsExact
      }
    }
  `,
  [ProductRowFields],
)

export const ProductFormQuery = graphql(
  `
    query ProductForm($id: ID!) {
      product(id: $id) {
        ...ProductFormFields
      }
    }
  `,
  [ProductFormFields],
)

export const VariantTableQuery = graphql(
  `
    query VariantTable($id: ID!) {
      productGroup(id: $id) {
        id
        variants {
          ...VariantRowFields
        }
      }
    }
  `,
  [VariantRowFields],
)

export const CreateProductMutation = mutation('createProduct', 'product { id groupId }')

export const UpdateProductMutation = mutation('updateProduct', 'product { id }')

export const DeleteProductMutation = mutation('deleteProduct', 'product { id }')

export const UpdateProductGroupMutation = mutation('updateProductGroup', 'group { id }')

export const VariantMetadataQuery = graphql(`
  query VariantMetadata($id: ID!) {
    productGroup(id: $id) {
      id
      variants {
        id
        metadata {
          key
          value
        }
      }
    }
  }
`)

export const UpdateProductsMutation = mutation('updateProducts', 'changedCount')

export const DuplicateProductGroupMutation = mutation('duplicateProductGroup', 'product { id }')

export const DeleteProductGroupMutation = mutation('deleteProductGroup', 'deletedCount')

export const CategoryTreeQuery = graphql(`
  query ConsoleCategoryTree {
    categories {
      id
      name
      slug
      description
      parentId
    }
  }
`)

/** Products per category, including drafts and subcategories. */
export const CategoryCountsQuery = graphql(`
  query CategoryCounts {
    products(first: 0, filter: { grouped: true, includeDrafts: true }) {
      facets {
        categories {
          category {
            id
          }
          count
        }
        categoriesAreExact
      }
    }
  }
`)

export const TaxClassesQuery = graphql(`
  query ProductTaxClasses {
    taxClasses
  }
`)

/** The supported currencies, and the shop's own. */
export const CurrenciesQuery = graphql(`
  query Currencies {
    currencies
  }
`)

export const CreateCategoryMutation = mutation(
  'createCategory',
  `
    category {
      id
      name
      description
      parentId
    }
  `,
)

export const DeleteCategoryMutation = mutation('deleteCategory', 'category { id }')

export const OutdatedTranslationQuery = graphql(`
  query OutdatedTranslation($language: String!, $q: String!) {
    translations(filter: { kind: PRODUCT, language: $language, q: $q }, first: 1) {
      edges {
        node {
          status
        }
      }
    }
  }
`)
