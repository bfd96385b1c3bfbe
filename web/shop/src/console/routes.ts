import icons from 'virtual:console-icons'
import { addIcon } from '@iconify/vue'
import type { RouteRecordRaw } from 'vue-router'
import { addBundle } from '@/app/i18n'
import { checkoutTexts } from '@/checkout/texts'
import { settingsRoutes } from './settings/routes'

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
        meta: { title: 'console.overview', permission: 'ORDERS_READ', help: 'merchants/merchant-guide' },
      },
      {
        path: 'find',
        name: 'console-find',
        component: () => import('./find/FindPage.vue'),
        meta: { title: 'console.find', help: 'merchants/merchant-guide#find-an-order' },
      },
      {
        path: 'orders',
        name: 'console-orders',
        component: () => import('./orders/OrdersPage.vue'),
        meta: { title: 'console.orders', permission: 'ORDERS_READ', help: 'merchants/merchant-guide#find-an-order' },
      },
      {
        path: 'orders/:id',
        name: 'console-order',
        component: () => import('./orders/OrderPage.vue'),
        props: true,
        beforeEnter: ({ params, query }) => (query.event ? { name: 'console-order-technical', params, query } : true),
        meta: { title: 'consoleOrders.order', permission: 'ORDERS_READ', help: 'merchants/merchant-guide#ship-an-order' },
      },
      {
        path: 'orders/:id/technical',
        name: 'console-order-technical',
        component: () => import('./orders/TechnicalPage.vue'),
        props: true,
        meta: { title: 'consoleOrders.technical.title', permission: 'ORDERS_READ', help: 'operators/operations#an-order-is-stuck' },
      },
      {
        path: 'orders/print',
        name: 'console-orders-print',
        component: () => import('./orders/bulk/PrintPage.vue'),
        meta: { title: 'consoleOrders.slip.print', permission: 'ORDERS_READ', help: 'merchants/merchant-guide#ship-many-orders' },
      },
      {
        path: 'orders/:id/slip',
        name: 'console-packing-slip',
        component: () => import('./orders/PackingSlipPage.vue'),
        props: true,
        meta: { title: 'consoleOrders.slip.title', permission: 'ORDERS_READ', help: 'merchants/merchant-guide#ship-an-order' },
      },
      {
        path: 'imported-orders',
        name: 'console-imported-orders',
        component: () => import('./importedOrders/ImportedOrdersPage.vue'),
        meta: { title: 'consoleImportedOrders.title', permission: 'ORDERS_READ', help: 'merchants/customers#imported-customers-and-orders' },
      },
      {
        path: 'imported-orders/:id',
        name: 'console-imported-order',
        component: () => import('./importedOrders/ImportedOrderPage.vue'),
        props: true,
        meta: { title: 'consoleOrders.order', permission: 'ORDERS_READ', help: 'merchants/customers#imported-customers-and-orders' },
      },
      {
        path: 'drafts',
        name: 'console-drafts',
        component: () => import('./drafts/DraftsPage.vue'),
        meta: { title: 'consoleDrafts.title', permission: 'ORDERS_WRITE', help: 'merchants/customers#draft-orders' },
      },
      {
        path: 'drafts/new',
        name: 'console-draft-new',
        component: () => import('./drafts/NewDraftPage.vue'),
        meta: { title: 'consoleDrafts.create', permission: 'ORDERS_WRITE', help: 'merchants/customers#draft-orders' },
      },
      {
        path: 'drafts/:id',
        name: 'console-draft',
        component: () => import('./drafts/DraftPage.vue'),
        props: true,
        meta: { title: 'consoleDrafts.draft', permission: 'ORDERS_WRITE', help: 'merchants/customers#draft-orders' },
      },
      {
        path: 'gift-cards',
        name: 'console-gift-cards',
        component: () => import('./giftCards/GiftCardsPage.vue'),
        meta: { title: 'consoleGiftCards.title', permission: 'REFUNDS_READ', help: 'merchants/gift-cards' },
      },
      {
        path: 'gift-cards/:id',
        name: 'console-gift-card',
        component: () => import('./giftCards/GiftCardPage.vue'),
        props: true,
        meta: { title: 'consoleGiftCards.card', permission: 'REFUNDS_READ', help: 'merchants/gift-cards' },
      },
      {
        path: 'invoices',
        name: 'console-invoices',
        component: () => import('./invoices/InvoicesPage.vue'),
        meta: { title: 'consoleInvoices.title', permission: 'ORDERS_READ', help: 'merchants/invoices' },
      },
      {
        path: 'products',
        name: 'console-products',
        component: () => import('./products/ProductsPage.vue'),
        meta: { title: 'console.products', permission: 'CATALOGUE_READ', help: 'merchants/merchant-guide#add-products' },
      },
      {
        path: 'products/new',
        name: 'console-product-new',
        component: () => import('./products/NewProductPage.vue'),
        meta: { title: 'consoleProducts.new', permission: 'CATALOGUE_WRITE', help: 'merchants/merchant-guide#add-products' },
      },
      {
        path: 'products/import',
        name: 'console-import',
        component: () => import('./imports/ImportPage.vue'),
        meta: { title: 'consoleImports.title', permission: 'CATALOGUE_READ', help: 'merchants/import' },
      },
      {
        path: 'products/:id',
        name: 'console-product',
        component: () => import('./products/EditProductPage.vue'),
        props: true,
        meta: { title: 'consoleProducts.product', permission: 'CATALOGUE_READ', help: 'merchants/catalogue' },
      },
      {
        path: 'stock',
        name: 'console-stock',
        component: () => import('./stock/StockPage.vue'),
        meta: { title: 'consoleStock.title', permission: 'CATALOGUE_READ', help: 'merchants/stock' },
      },
      {
        path: 'stock/incoming',
        name: 'console-stock-incoming',
        component: () => import('./stock/IncomingPage.vue'),
        meta: { title: 'consoleStock.deliveries.title', permission: 'CATALOGUE_READ', help: 'merchants/stock' },
      },
      {
        path: 'stock/locations',
        name: 'console-stock-locations',
        component: () => import('./stock/LocationsPage.vue'),
        meta: { title: 'consoleStock.locations.title', permission: 'CATALOGUE_READ', help: 'merchants/stock' },
      },
      {
        path: 'products/bulk-edit',
        name: 'console-bulk-edit',
        component: () => import('./products/bulk/BulkEditPage.vue'),
        meta: { title: 'consoleStock.grid.title', permission: 'CATALOGUE_WRITE', help: 'merchants/catalogue#editing-many-products' },
      },
      { path: 'inventory', redirect: { name: 'console-bulk-edit' } },
      {
        path: 'categories',
        name: 'console-categories',
        component: () => import('./products/CategoriesPage.vue'),
        meta: { title: 'console.categories', permission: 'CATALOGUE_READ', help: 'merchants/catalogue#categories' },
      },
      {
        path: 'categories/:id',
        name: 'console-category',
        component: () => import('./products/category/CategoryPage.vue'),
        props: true,
        meta: { title: 'consoleProducts.categoryPage.title', permission: 'CATALOGUE_READ', help: 'merchants/storefront#arrange-a-category' },
      },
      {
        path: 'price-lists',
        name: 'console-price-lists',
        component: () => import('./priceLists/PriceListsPage.vue'),
        meta: { title: 'consolePriceLists.title', permission: 'CATALOGUE_READ', help: 'merchants/price-lists' },
      },
      {
        path: 'price-lists/new',
        name: 'console-price-list-new',
        component: () => import('./priceLists/NewPriceListPage.vue'),
        meta: { title: 'consolePriceLists.new.title', permission: 'CATALOGUE_WRITE', help: 'merchants/price-lists' },
      },
      {
        path: 'price-lists/:id',
        name: 'console-price-list',
        component: () => import('./priceLists/PriceListPage.vue'),
        props: true,
        meta: { title: 'consolePriceLists.list', permission: 'CATALOGUE_READ', help: 'merchants/price-lists' },
      },
      {
        path: 'discounts',
        name: 'console-discounts',
        component: () => import('./discounts/DiscountsPage.vue'),
        meta: { title: 'consoleDiscounts.title', permission: 'DISCOUNTS_READ', help: 'merchants/merchant-guide#offer-discounts' },
      },
      {
        path: 'discounts/new',
        name: 'console-discount-new',
        component: () => import('./discounts/NewDiscountPage.vue'),
        meta: { title: 'consoleDiscounts.new', permission: 'DISCOUNTS_WRITE', help: 'merchants/merchant-guide#offer-discounts' },
      },
      {
        path: 'discounts/:id',
        name: 'console-discount',
        component: () => import('./discounts/DiscountPage.vue'),
        props: true,
        meta: { title: 'consoleDiscounts.discount', permission: 'DISCOUNTS_READ', help: 'merchants/pricing#discounts' },
      },
      {
        path: 'reports',
        name: 'console-reports',
        component: () => import('./reports/ReportsPage.vue'),
        meta: { title: 'consoleReports.title', permission: 'REPORTS_READ', help: 'merchants/reports' },
      },
      {
        path: 'tax-report',
        name: 'console-tax-report',
        component: () => import('./reports/TaxReportPage.vue'),
        meta: { title: 'consoleReports.tax', permission: 'REPORTS_READ', help: 'merchants/shipping-and-tax#tax-report' },
      },
      {
        path: 'books',
        name: 'console-books',
        component: () => import('./books/BooksPage.vue'),
        meta: { title: 'consoleBooks.title', permission: 'REPORTS_READ', help: 'merchants/after-sale#books' },
      },
      {
        path: 'storefront',
        name: 'console-storefront',
        component: () => import('./storefront/StorefrontPage.vue'),
        meta: { title: 'consoleStorefront.title', permission: 'SETTINGS_READ', help: 'merchants/storefront' },
      },
      {
        path: 'theme',
        name: 'console-theme',
        component: () => import('./themes/ThemePage.vue'),
        meta: { title: 'consoleThemes.title', permission: 'SETTINGS_READ', help: 'merchants/themes' },
      },
      {
        path: 'menus',
        name: 'console-menus',
        component: () => import('./storefront/MenusPage.vue'),
        meta: { title: 'consoleStorefront.menus.title', permission: 'SETTINGS_READ', help: 'merchants/storefront#edit-the-menus' },
      },
      {
        path: 'translations',
        name: 'console-translations',
        component: () => import('./translations/TranslationsPage.vue'),
        meta: { title: 'consoleTranslations.title', permission: 'CATALOGUE_READ', help: 'merchants/translations' },
      },
      {
        path: 'search',
        name: 'console-search',
        component: () => import('./search/SearchPage.vue'),
        meta: { title: 'consoleSearch.title', permission: 'CATALOGUE_READ', help: 'merchants/catalogue#search-and-sorting' },
      },
      {
        path: 'reviews',
        name: 'console-reviews',
        component: () => import('./reviews/ReviewsPage.vue'),
        meta: { title: 'consoleReviews.title', permission: 'CATALOGUE_READ', help: 'merchants/reviews' },
      },
      {
        path: 'redirects',
        name: 'console-redirects',
        component: () => import('./redirects/RedirectsPage.vue'),
        meta: { title: 'consoleRedirects.title', permission: 'CATALOGUE_READ', help: 'merchants/storefront#redirect-old-links' },
      },
      {
        path: 'pages',
        name: 'console-pages',
        component: () => import('./pages/PagesPage.vue'),
        meta: { title: 'consolePages.title', permission: 'SETTINGS_READ', help: 'merchants/merchant-guide#publish-legal-pages' },
      },
      {
        path: 'posts',
        name: 'console-posts',
        component: () => import('./posts/PostsPage.vue'),
        meta: { title: 'consolePosts.title', permission: 'SETTINGS_READ', help: 'merchants/storefront#write-a-blog' },
      },
      {
        path: 'posts/new',
        name: 'console-post-new',
        component: () => import('./posts/PostPage.vue'),
        meta: { title: 'consolePosts.new', permission: 'SETTINGS_WRITE', help: 'merchants/storefront#write-a-blog' },
      },
      {
        path: 'posts/:blog/:slug',
        name: 'console-post',
        component: () => import('./posts/PostPage.vue'),
        props: true,
        meta: { title: 'consolePosts.edit', permission: 'SETTINGS_READ', help: 'merchants/storefront#write-a-blog' },
      },
      {
        path: 'pages/new',
        name: 'console-page-new',
        component: () => import('./pages/EditPagePage.vue'),
        meta: { title: 'consolePages.new', permission: 'SETTINGS_WRITE', help: 'merchants/merchant-guide#publish-legal-pages' },
      },
      {
        path: 'pages/edit/:slug',
        name: 'console-page',
        component: () => import('./pages/EditPagePage.vue'),
        props: true,
        meta: { title: 'consolePages.edit', permission: 'SETTINGS_READ', help: 'merchants/merchant-guide#publish-legal-pages' },
      },
      {
        path: 'returns',
        name: 'console-returns',
        component: () => import('./returns/ReturnsPage.vue'),
        meta: { title: 'consoleReturns.title', permission: 'ORDERS_READ', help: 'merchants/merchant-guide#handle-returns' },
      },
      {
        path: 'abandoned-checkouts',
        name: 'console-abandoned-checkouts',
        component: () => import('./reminders/AbandonedCheckoutsPage.vue'),
        meta: { title: 'consoleReminders.title', permission: 'ORDERS_READ', help: 'merchants/reminders' },
      },
      {
        path: 'withdrawals',
        name: 'console-withdrawals',
        component: () => import('./withdrawals/WithdrawalsPage.vue'),
        meta: { title: 'consoleWithdrawals.title', permission: 'ORDERS_READ', help: 'merchants/merchant-guide#handle-withdrawals' },
      },
      {
        path: 'customers',
        name: 'console-customers',
        component: () => import('./customers/CustomersPage.vue'),
        // Bookmarks may ask for the admins, whom the staff page lists.
        beforeEnter: ({ query }) => query.role !== 'ADMIN' || { name: 'console-staff' },
        meta: { title: 'console.customers', permission: 'CUSTOMERS_READ', help: 'merchants/customers' },
      },
      {
        path: 'customers/:id',
        name: 'console-customer',
        component: () => import('./customers/CustomerPage.vue'),
        props: true,
        meta: { title: 'consoleCustomers.customer', permission: 'CUSTOMERS_READ', help: 'merchants/customers' },
      },
      {
        path: 'customer-groups',
        name: 'console-customer-groups',
        component: () => import('./customerGroups/CustomerGroupsPage.vue'),
        meta: { title: 'consoleCustomerGroups.title', permission: 'CUSTOMERS_READ', help: 'merchants/price-lists#customer-groups' },
      },
      ...settingsRoutes,
    ],
  },
]
