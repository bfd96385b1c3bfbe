import { graphql } from '@/graphql/tada'

/** A product's card. In a grouped list each row is the cheapest matching variant of its group. */
export const ProductCardFields = graphql(`
  fragment ProductCardFields on Product @_unmask {
    id
    price { ...MoneyFields }
    compareAtPrice { ...MoneyFields }
    lowestPriorPrice { ...MoneyFields }
    netPrice { ...MoneyFields }
    unitPrice {
      price { ...MoneyFields }
      unit
    }
    stockQuantity
    stockPolicy
    lowStockThreshold
    inStock
    availability
    imageUrl
    category {
      id
      name
    }
    group {
      id
      name
      slug
      variantCount
      inStock
      rating { average count }
      minPrice { ...MoneyFields }
      maxPrice { ...MoneyFields }
    }
  }
`)

export const CategoriesQuery = graphql(`
  query Categories {
    categories {
      id
      name
      slug
      parentId
    }
  }
`)

export const CategoryCoversQuery = graphql(`
  query CategoryCovers {
    categories {
      id
      name
      slug
      parentId
      imageUrl
      coverUrl
    }
  }
`)

export const CategoryQuery = graphql(`
  query Category($slug: String!) {
    categoryBySlug(slug: $slug) {
      id
      name
      slug
      description
      descriptionHtml
      imageUrl
    }
  }
`)

export const ProductsQuery = graphql(
  `
    query Products($first: Int!, $after: String, $filter: ProductFilter, $sort: ProductSort) {
      products(first: $first, after: $after, filter: $filter, sort: $sort) {
        edges {
          node {
            ...ProductCardFields
          }
        }
        pageInfo { ...PageInfoFields }
        totalCount
        totalCountIsExact
        facets {
          categories {
            category {
              id
              name
            }
            count
          }
          categoriesAreExact
          inStock
          stockIsExact
          currencyCode
          minPrice {
            amount
          }
          maxPrice {
            amount
          }
          brands {
            value
            count
          }
          tags {
            value
            label
            count
          }
          fields {
            name: key
            type
            label
            values {
              value
              label
              count
            }
          }
          options {
            name
            label
            values {
              value
              label
              count
            }
          }
        }
      }
    }
  `,
  [ProductCardFields],
)

/** A product's page, with everything that changes at once when another variant is chosen. */
export const ProductQuery = graphql(`
  query Product($slug: String!) {
    productGroup(slug: $slug) {
      id
      name
      slug
      descriptionHtml
      seoTitle
      seoDescription
      rating { average count }
      images
      imageAlts {
        url
        alt
      }
      inputs {
        key
        label
        type
        required
        maxLength
        min
        max
        choices
        choiceLabels
        surcharge { ...MoneyFields }
      }
      swatches {
        value
        color
      }
      options {
        name
        label
        values
        valueLabels
      }
      variants {
        id
        name
        sku
        draft
        quantityRule {
          min
          max
          step
        }
        giftCard
        requiresShipping
        brand
        imageUrl
        stockQuantity
        stockPolicy
        lowStockThreshold
        inStock
        availability
        download
        finalSale
        barcode
        options {
          name
          value
        }
        price { ...MoneyFields }
        compareAtPrice { ...MoneyFields }
        netPrice { ...MoneyFields }
        lowestPriorPrice { ...MoneyFields }
        unitPrice {
          price { ...MoneyFields }
          unit
        }
        category {
          id
          name
        }
      }
    }
  }
`)

/** Finds the page of a link that names a variant by its id. */
export const ProductSlugQuery = graphql(`
  query ProductSlug($id: ID!) {
    product(id: $id) {
      id
      group {
        id
        slug
        variantCount
      }
    }
  }
`)

export const SuggestionsQuery = graphql(
  `
    query Suggestions($q: String!) {
      suggestions(q: $q, first: 6, grouped: true) {
        ...ProductCardFields
      }
    }
  `,
  [ProductCardFields],
)
