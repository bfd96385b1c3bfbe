import { graphql } from '@/graphql/tada'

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

export const CreateProductMutation = graphql(`
  mutation CreateProduct($input: CreateProductInput!) {
    createProduct(input: $input) {
      product {
        id
        groupId
      }
      userErrors { ...UserErrorFields }
    }
  }
`)

export const UpdateProductMutation = graphql(`
  mutation UpdateProduct($input: UpdateProductInput!) {
    updateProduct(input: $input) {
      product {
        id
      }
      userErrors { ...UserErrorFields }
    }
  }
`)

export const DeleteProductMutation = graphql(`
  mutation DeleteProduct($input: DeleteProductInput!) {
    deleteProduct(input: $input) {
      product {
        id
      }
      userErrors { ...UserErrorFields }
    }
  }
`)

export const UpdateProductGroupMutation = graphql(`
  mutation UpdateProductGroup($input: UpdateProductGroupInput!) {
    updateProductGroup(input: $input) {
      group {
        id
      }
      userErrors { ...UserErrorFields }
    }
  }
`)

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

export const UpdateProductsMutation = graphql(`
  mutation UpdateProducts($input: UpdateProductsInput!) {
    updateProducts(input: $input) {
      changedCount
      userErrors { ...UserErrorFields }
    }
  }
`)

export const DuplicateProductGroupMutation = graphql(`
  mutation DuplicateProductGroup($input: DuplicateProductGroupInput!) {
    duplicateProductGroup(input: $input) {
      product {
        id
      }
      userErrors { ...UserErrorFields }
    }
  }
`)

export const DeleteProductGroupMutation = graphql(`
  mutation DeleteProductGroup($input: DeleteProductGroupInput!) {
    deleteProductGroup(input: $input) {
      deletedCount
      userErrors { ...UserErrorFields }
    }
  }
`)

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

export const CreateCategoryMutation = graphql(`
  mutation CreateCategory($input: CreateCategoryInput!) {
    createCategory(input: $input) {
      category {
        id
        name
        description
        parentId
      }
      userErrors { ...UserErrorFields }
    }
  }
`)

export const DeleteCategoryMutation = graphql(`
  mutation DeleteCategory($input: DeleteCategoryInput!) {
    deleteCategory(input: $input) {
      category {
        id
      }
      userErrors { ...UserErrorFields }
    }
  }
`)
