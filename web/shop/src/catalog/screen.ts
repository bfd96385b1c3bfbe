import { useMediaQuery } from '@vueuse/core'

/** Tailwind's `lg`: menu and filters are on the page instead of in drawers. */
export const isWide = useMediaQuery('(min-width: 64rem)')

/** The most cards in the first row. Their images load first. */
export const FIRST_ROW = window.innerWidth < 640 ? 2 : 4
