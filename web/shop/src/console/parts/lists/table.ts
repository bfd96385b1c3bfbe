/** A sort order of the API, such as `PRICE_DESC`. */
export type Sorting = string

/** What a list without rows says: a quiet sentence, or a title with an explanation. */
export type Empty = string | { title: string; text?: string }

/** The labels of the checkboxes in the column `select`. */
export interface Selection<Row> {
  all: string
  one: (row: Row) => string
}

/** A column of a table. */
export interface Column {
  id: string
  header: string
  /** Shows the header to screen readers only. */
  hideHeader?: boolean
  /** Leaves the column out. */
  hidden?: boolean
  class?: string
  /** A column of figures, aligned to the right. */
  numeric?: boolean
  /** The sort orders that pressing the header cycles through. */
  sorts?: readonly Sorting[]
  /** The descending one among them. */
  descending?: Sorting
}
