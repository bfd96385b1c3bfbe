interface NavPage {
  /** The route's name. */
  name: string
  text: string
  /** The route that the link opens instead. */
  firstTab?: string
}

/** The navigation's entries. Each is a page itself, with its sub-entries in `pages`. */
const SECTIONS: (NavPage & { icon: string; pages?: NavPage[] })[] = [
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
      { name: 'console-imported-orders', text: 'consoleImportedOrders.title' },
    ],
  },
  {
    name: 'console-products',
    text: 'console.products',
    icon: 'i-lucide-package',
    pages: [
      { name: 'console-inventory', text: 'consoleProducts.grid.title' },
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
      { name: 'console-invoices', text: 'consoleInvoices.title' },
    ],
  },
  {
    name: 'console-settings',
    text: 'consoleSettings.title',
    icon: 'i-lucide-settings',
    pages: [
      { name: 'console-connections', text: 'consoleConnections.title' },
      { name: 'console-destinations', text: 'console.destinations' },
      { name: 'console-taxes', text: 'consoleTaxes.title' },
      { name: 'console-fields', text: 'consoleFields.title' },
      { name: 'console-staff', text: 'consoleStaff.title' },
      { name: 'console-api-keys', text: 'consoleApiKeys.title' },
      { name: 'console-webhooks', text: 'consoleWebhooks.title' },
      { name: 'console-apps', text: 'consoleApps.title' },
      { name: 'console-setup', text: 'consoleSetup.title' },
      { name: 'console-move', text: 'consoleMove.title' },
      { name: 'console-messages', text: 'console.system', firstTab: 'console-status' },
      { name: 'console-security', text: 'consoleSecurity.title' },
    ],
  },
]

/** A page is also current on its subpages. Its path follows from its name. */
const isAt = (path: string, name: string) =>
  name === 'console' ? /^\/console\/?$/.test(path) : `${path}/`.startsWith(`${name.replace('console-', '/console/')}/`)

/** The entries that a user sees at `path`. If they may not open an entry's own page, it leads to its first sub-entry. */
export function navigationAt(path: string, mayOpen: (name: string) => boolean) {
  return SECTIONS.flatMap((section) => {
    const pages = (section.pages ?? []).filter(({ name }) => mayOpen(name)).map((page) => ({ ...page, isCurrent: isAt(path, page.name) }))
    const name = mayOpen(section.name) ? section.name : pages[0]?.name
    const isCurrent = isAt(path, section.name)
    return name ? [{ ...section, name, pages, isCurrent, isOpen: isCurrent || pages.some((page) => page.isCurrent) }] : []
  })
}
