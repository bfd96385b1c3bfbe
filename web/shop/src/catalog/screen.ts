import { useMediaQuery } from '@vueuse/core'

/** Tailwind's `lg`: menu and filters are on the page instead of in drawers. */
export const isWide = useMediaQuery('(min-width: 64rem)')

const isPhone = window.innerWidth < 640

/** The most cards in the first row. Their images load first. */
export const FIRST_ROW = isPhone ? 2 : 4

/** The number of cards on the first screen. */
export const SEEN = isPhone ? 4 : 12
