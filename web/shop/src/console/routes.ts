import icons from 'virtual:console-icons'
import { addIcon } from '@iconify/vue'
import type { RouteRecordRaw } from 'vue-router'
import { addBundle } from '@/app/i18n'
import { checkoutTexts } from '@/checkout/texts'

for (const [name, icon] of Object.entries(icons)) addIcon(`lucide-${name}`, icon)

const consoleTexts = {
  en: () => import('./i18n/en'),
  de: () => import('./i18n/de'),
}

// Order pages show the storefront's price breakdown.
const loadTexts = async () => void (await Promise.all([addBundle(consoleTexts), addBundle(checkoutTexts)]))

/** The console's routes, with a layout and translations that shoppers never load. `entrance.ts` registers them. */
export const consoleRoutes: RouteRecordRaw[] = [
  {
    path: '/console/denied',
    name: 'console-denied',
    component: () => import('./DeniedPage.vue'),
    beforeEnter: loadTexts,
    meta: { title: 'console.denied.title' },
  },
  {
    path: '/console',
    component: () => import('./ConsoleLayout.vue'),
    beforeEnter: loadTexts,
    meta: { requires: 'staff' },
    children: [
      {
        path: '',
        name: 'console',
        component: () => import('./overview/OverviewPage.vue'),
        meta: { title: 'console.overview', permission: 'ORDERS_READ' },
      },
      {
        path: 'find',
        name: 'console-find',
        component: () => import('./find/FindPage.vue'),
        meta: { title: 'console.find' },
      },
      {
        path: 'orders',
        name: 'console-orders',
        component: () => import('./orders/OrdersPage.vue'),
        meta: { title: 'console.orders', permission: 'ORDERS_READ' },
      },
      {
        path: 'orders/:id',
        name: 'console-order',
        component: () => import('./orders/OrderPage.vue'),
        props: true,
        beforeEnter: ({ params, query }) => (query.event ? { name: 'console-order-technical', params, query } : true),
        meta: { title: 'consoleOrders.order', permission: 'ORDERS_READ' },
      },
      {
        path: 'orders/:id/technical',
        name: 'console-order-technical',
        component: () => import('./orders/TechnicalPage.vue'),
        props: true,
        meta: { title: 'consoleOrders.technical.title', permission: 'ORDERS_READ' },
      },
      {
        path: 'orders/print',
        name: 'console-orders-print',
        component: () => import('./orders/bulk/PrintPage.vue'),
        meta: { title: 'consoleOrders.slip.print', permission: 'ORDERS_READ' },
      },
      {
        path: 'orders/:id/slip',
        name: 'console-packing-slip',
        component: () => import('./orders/PackingSlipPage.vue'),
        props: true,
        meta: { title: 'consoleOrders.slip.title', permission: 'ORDERS_READ' },
      },
      {
        path: 'drafts',
        name: 'console-drafts',
        component: () => import('./drafts/DraftsPage.vue'),
        meta: { title: 'consoleDrafts.title', permission: 'ORDERS_WRITE' },
      },
      {
        path: 'drafts/new',
        name: 'console-draft-new',
        component: () => import('./drafts/NewDraftPage.vue'),
        meta: { title: 'consoleDrafts.create', permission: 'ORDERS_WRITE' },
      },
      {
        path: 'drafts/:id',
        name: 'console-draft',
        component: () => import('./drafts/DraftPage.vue'),
        props: true,
        meta: { title: 'consoleDrafts.draft', permission: 'ORDERS_WRITE' },
      },
      {
        path: 'gift-cards',
        name: 'console-gift-cards',
        component: () => import('./giftCards/GiftCardsPage.vue'),
        meta: { title: 'consoleGiftCards.title', permission: 'REFUNDS_READ' },
      },
      {
        path: 'gift-cards/:id',
        name: 'console-gift-card',
        component: () => import('./giftCards/GiftCardPage.vue'),
        props: true,
        meta: { title: 'consoleGiftCards.card', permission: 'REFUNDS_READ' },
      },
      {
        path: 'invoices',
        name: 'console-invoices',
        component: () => import('./invoices/InvoicesPage.vue'),
        meta: { title: 'consoleInvoices.title', permission: 'ORDERS_READ' },
      },
      {
        path: 'products',
        name: 'console-products',
        component: () => import('./products/ProductsPage.vue'),
        meta: { title: 'console.products', permission: 'CATALOGUE_READ' },
      },
      {
        path: 'products/new',
        name: 'console-product-new',
        component: () => import('./products/NewProductPage.vue'),
        meta: { title: 'consoleProducts.new', permission: 'CATALOGUE_WRITE' },
      },
      {
        path: 'products/import',
        name: 'console-import',
        component: () => import('./imports/ImportPage.vue'),
        meta: { title: 'consoleImports.title', permission: 'CATALOGUE_READ' },
      },
      {
        path: 'products/:id',
        name: 'console-product',
        component: () => import('./products/EditProductPage.vue'),
        props: true,
        meta: { title: 'consoleProducts.product', permission: 'CATALOGUE_READ' },
      },
      {
        path: 'inventory',
        name: 'console-inventory',
        component: () => import('./products/bulk/GridPage.vue'),
        meta: { title: 'consoleProducts.grid.title', permission: 'CATALOGUE_WRITE' },
      },
      {
        path: 'categories',
        name: 'console-categories',
        component: () => import('./products/CategoriesPage.vue'),
        meta: { title: 'console.categories', permission: 'CATALOGUE_READ' },
      },
      {
        path: 'categories/:id',
        name: 'console-category',
        component: () => import('./products/category/CategoryPage.vue'),
        props: true,
        meta: { title: 'consoleProducts.categoryPage.title', permission: 'CATALOGUE_READ' },
      },
      {
        path: 'price-lists',
        name: 'console-price-lists',
        component: () => import('./priceLists/PriceListsPage.vue'),
        meta: { title: 'consolePriceLists.title', permission: 'CATALOGUE_READ' },
      },
      {
        path: 'price-lists/new',
        name: 'console-price-list-new',
        component: () => import('./priceLists/NewPriceListPage.vue'),
        meta: { title: 'consolePriceLists.new.title', permission: 'CATALOGUE_WRITE' },
      },
      {
        path: 'price-lists/:id',
        name: 'console-price-list',
        component: () => import('./priceLists/PriceListPage.vue'),
        props: true,
        meta: { title: 'consolePriceLists.list', permission: 'CATALOGUE_READ' },
      },
      {
        path: 'discounts',
        name: 'console-discounts',
        component: () => import('./discounts/DiscountsPage.vue'),
        meta: { title: 'consoleDiscounts.title', permission: 'DISCOUNTS_READ' },
      },
      {
        path: 'discounts/new',
        name: 'console-discount-new',
        component: () => import('./discounts/NewDiscountPage.vue'),
        meta: { title: 'consoleDiscounts.new', permission: 'DISCOUNTS_WRITE' },
      },
      {
        path: 'discounts/:id',
        name: 'console-discount',
        component: () => import('./discounts/DiscountPage.vue'),
        props: true,
        meta: { title: 'consoleDiscounts.discount', permission: 'DISCOUNTS_READ' },
      },
      {
        path: 'destinations',
        name: 'console-destinations',
        component: () => import('./destinations/DestinationsPage.vue'),
        meta: { title: 'console.destinations', permission: 'SETTINGS_READ' },
      },
      {
        path: 'taxes',
        name: 'console-taxes',
        component: () => import('./taxes/TaxesPage.vue'),
        meta: { title: 'consoleTaxes.title', permission: 'SETTINGS_READ' },
      },
      {
        path: 'books',
        name: 'console-books',
        component: () => import('./books/BooksPage.vue'),
        meta: { title: 'consoleBooks.title', permission: 'ORDERS_READ' },
      },
      {
        path: 'settings',
        name: 'console-settings',
        component: () => import('./settings/SettingsPage.vue'),
        meta: { title: 'consoleSettings.title', permission: 'SETTINGS_READ' },
      },
      {
        path: 'storefront',
        name: 'console-storefront',
        component: () => import('./storefront/StorefrontPage.vue'),
        meta: { title: 'consoleStorefront.title', permission: 'SETTINGS_READ' },
      },
      {
        path: 'menus',
        name: 'console-menus',
        component: () => import('./storefront/MenusPage.vue'),
        meta: { title: 'consoleStorefront.menus.title', permission: 'SETTINGS_READ' },
      },
      {
        path: 'translations',
        name: 'console-translations',
        component: () => import('./translations/TranslationsPage.vue'),
        meta: { title: 'consoleTranslations.title', permission: 'CATALOGUE_READ' },
      },
      {
        path: 'redirects',
        name: 'console-redirects',
        component: () => import('./redirects/RedirectsPage.vue'),
        meta: { title: 'consoleRedirects.title', permission: 'CATALOGUE_READ' },
      },
      {
        path: 'pages',
        name: 'console-pages',
        component: () => import('./pages/PagesPage.vue'),
        meta: { title: 'consolePages.title', permission: 'SETTINGS_READ' },
      },
      {
        path: 'pages/new',
        name: 'console-page-new',
        component: () => import('./pages/EditPagePage.vue'),
        meta: { title: 'consolePages.new', permission: 'SETTINGS_WRITE' },
      },
      {
        path: 'pages/edit/:slug',
        name: 'console-page',
        component: () => import('./pages/EditPagePage.vue'),
        props: true,
        meta: { title: 'consolePages.edit', permission: 'SETTINGS_READ' },
      },
      {
        path: 'returns',
        name: 'console-returns',
        component: () => import('./returns/ReturnsPage.vue'),
        meta: { title: 'consoleReturns.title', permission: 'ORDERS_READ' },
      },
      {
        path: 'withdrawals',
        name: 'console-withdrawals',
        component: () => import('./withdrawals/WithdrawalsPage.vue'),
        meta: { title: 'consoleWithdrawals.title', permission: 'ORDERS_READ' },
      },
      {
        path: 'customers',
        name: 'console-customers',
        component: () => import('./customers/CustomersPage.vue'),
        // Bookmarks may ask for the admins, whom the staff page lists.
        beforeEnter: ({ query }) => query.role !== 'ADMIN' || { name: 'console-staff' },
        meta: { title: 'console.customers', permission: 'CUSTOMERS_READ' },
      },
      {
        path: 'customers/:id',
        name: 'console-customer',
        component: () => import('./customers/CustomerPage.vue'),
        props: true,
        meta: { title: 'consoleCustomers.customer', permission: 'CUSTOMERS_READ' },
      },
      {
        path: 'customer-groups',
        name: 'console-customer-groups',
        component: () => import('./customerGroups/CustomerGroupsPage.vue'),
        meta: { title: 'consoleCustomerGroups.title', permission: 'CUSTOMERS_READ' },
      },
      {
        path: 'staff',
        name: 'console-staff',
        component: () => import('./staff/StaffPage.vue'),
        meta: { title: 'consoleStaff.title', permission: 'SYSTEM_READ' },
      },
      {
        path: 'security',
        name: 'console-security',
        component: () => import('./security/SecurityPage.vue'),
        meta: { title: 'consoleSecurity.title' },
      },
      {
        path: 'setup',
        name: 'console-setup',
        component: () => import('./setup/SetupPage.vue'),
        meta: { title: 'consoleSetup.title', permission: 'SETTINGS_READ' },
      },
      { path: 'system', redirect: { name: 'console-messages' } },
      {
        path: 'messages/sagas',
        name: 'console-sagas',
        component: () => import('./messages/SagasPage.vue'),
        meta: { title: 'consoleMessages.sagas.title', permission: 'SYSTEM_READ' },
      },
      {
        path: 'messages',
        name: 'console-messages',
        component: () => import('./messages/QueuesPage.vue'),
        meta: { title: 'console.system', permission: 'SYSTEM_READ' },
      },
      {
        path: 'messages/dead',
        name: 'console-dead',
        component: () => import('./messages/DeadLettersPage.vue'),
        meta: { title: 'consoleMessages.dead.title', permission: 'SYSTEM_READ' },
      },
      {
        path: 'messages/dead/:service/:queue/:id',
        name: 'console-dead-letter',
        component: () => import('./messages/DeadLetterPage.vue'),
        props: true,
        meta: { title: 'consoleMessages.deadLetter.title', permission: 'SYSTEM_READ' },
      },
      {
        path: 'messages/outbox',
        name: 'console-outbox',
        component: () => import('./messages/OutboxPage.vue'),
        meta: { title: 'consoleMessages.outbox.title', permission: 'SYSTEM_READ' },
      },
      {
        path: 'messages/outbox/:service/:eventId',
        name: 'console-outbox-event',
        component: () => import('./messages/OutboxEventPage.vue'),
        props: true,
        meta: { title: 'consoleMessages.unsentEvent.title', permission: 'SYSTEM_READ' },
      },
      {
        path: 'messages/audit',
        name: 'console-audit',
        component: () => import('./messages/AuditPage.vue'),
        meta: { title: 'consoleMessages.audit.title', permission: 'SYSTEM_READ' },
      },
      {
        path: 'api-keys',
        name: 'console-api-keys',
        component: () => import('./apiKeys/ApiKeysPage.vue'),
        meta: { title: 'consoleApiKeys.title', permission: 'SYSTEM_READ' },
      },
      {
        path: 'webhooks',
        name: 'console-webhooks',
        component: () => import('./webhooks/WebhooksPage.vue'),
        meta: { title: 'consoleWebhooks.title', permission: 'SYSTEM_READ' },
      },
      {
        path: 'webhooks/:id',
        name: 'console-webhook',
        component: () => import('./webhooks/WebhookPage.vue'),
        props: true,
        meta: { title: 'consoleWebhooks.webhook', permission: 'SYSTEM_READ' },
      },
    ],
  },
]
