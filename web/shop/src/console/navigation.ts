import { isSetting } from './settings/routes'

interface NavPage {
  /** The route's name. */
  name: string
  text: string
}

/** The navigation's entries. Each is a page itself, with its sub-entries in `pages`. */
export const SECTIONS: (NavPage & { icon: string; pages?: NavPage[] })[] = [
  { name: 'console', text: 'console.overview', icon: 'i-lucide-house' },
  {
    name: 'console-orders',
    text: 'console.orders',
    icon: 'i-lucide-receipt-text',
    pages: [
      { name: 'console-drafts', text: 'consoleDrafts.title' },
      { name: 'console-abandoned-checkouts', text: 'consoleReminders.title' },
      { name: 'console-returns', text: 'consoleReturns.title' },
      { name: 'console-withdrawals', text: 'consoleWithdrawals.title' },
      { name: 'console-invoices', text: 'consoleInvoices.title' },
      { name: 'console-imported-orders', text: 'consoleImportedOrders.title' },
    ],
  },
  {
    name: 'console-products',
    text: 'console.products',
    icon: 'i-lucide-package',
    pages: [
      { name: 'console-price-lists', text: 'consolePriceLists.title' },
      { name: 'console-categories', text: 'console.categories' },
      { name: 'console-gift-cards', text: 'consoleGiftCards.title' },
      { name: 'console-reviews', text: 'consoleReviews.title' },
    ],
  },
  { name: 'console-stock', text: 'consoleStock.title', icon: 'i-lucide-warehouse' },
  {
    name: 'console-customers',
    text: 'console.customers',
    icon: 'i-lucide-users-round',
    pages: [{ name: 'console-customer-groups', text: 'consoleCustomerGroups.title' }],
  },
  { name: 'console-discounts', text: 'consoleDiscounts.title', icon: 'i-lucide-ticket-percent' },
  {
    name: 'console-storefront',
    text: 'consoleStorefront.title',
    icon: 'i-lucide-store',
    pages: [
      { name: 'console-theme', text: 'consoleThemes.title' },
      { name: 'console-menus', text: 'consoleStorefront.menus.title' },
      { name: 'console-pages', text: 'consolePages.title' },
      { name: 'console-posts', text: 'consolePosts.title' },
      { name: 'console-redirects', text: 'consoleRedirects.title' },
      { name: 'console-search', text: 'consoleSearch.title' },
      { name: 'console-translations', text: 'consoleTranslations.title' },
    ],
  },
  {
    name: 'console-reports',
    text: 'consoleReports.title',
    icon: 'i-lucide-chart-column',
    pages: [
      { name: 'console-books', text: 'consoleBooks.title' },
      { name: 'console-tax-report', text: 'consoleReports.tax' },
    ],
  },
  { name: 'console-settings', text: 'consoleSettings.title', icon: 'i-lucide-settings' },
]

export const pathOfPage = (name: string) => `/${name.replace('-', '/')}`

/** A page is also current on its subpages, and Settings on those of all its topics. */
function isAt(path: string, name: string) {
  if (name === 'console-settings') return isSetting(path)
  return name === 'console' ? /^\/console\/?$/.test(path) : `${path}/`.startsWith(`${pathOfPage(name)}/`)
}

/** The entries that a user sees at `path`. If they may not open an entry's own page, it leads to its first sub-entry. */
export function navigationAt(path: string, mayOpen: (name: string) => boolean) {
  return SECTIONS.flatMap((section) => {
    const pages = (section.pages ?? []).filter(({ name }) => mayOpen(name)).map((page) => ({ ...page, isCurrent: isAt(path, page.name) }))
    const name = mayOpen(section.name) ? section.name : pages[0]?.name
    const isCurrent = isAt(path, section.name)
    return name ? [{ ...section, name, pages, isCurrent, isOpen: isCurrent || pages.some((page) => page.isCurrent) }] : []
  })
}
