import type { RouteLocationRaw } from 'vue-router'

/** An item of the menu "More actions": a link (`to`), or a command (`onSelect`). */
export interface RareAction {
  label: string
  icon?: string
  to?: RouteLocationRaw
  target?: '_blank'
  onSelect?: () => unknown
  disabled?: boolean
  /** For an action that deletes. */
  color?: 'error'
}

/** Falsy entries are left out, so that a condition reads `can('ORDERS_WRITE') && { … }`. */
export type RareActions = readonly (RareAction | false | null | undefined)[]
