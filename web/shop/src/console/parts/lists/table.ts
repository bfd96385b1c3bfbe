/** A sort order of the API, such as `PRICE_DESC`. */
export type Sorting = string

/** A column of a table. */
export interface Column {
  id: string
  header: string
  /** Shows the header to screen readers only. */
  hideHeader?: boolean
  class?: string
  /** A column of figures, aligned to the right. */
  numeric?: boolean
  /** The sort orders that pressing the header cycles through. */
  sorts?: readonly Sorting[]
  /** The descending one among them. */
  descending?: Sorting
}
