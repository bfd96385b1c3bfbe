import type { RouteRecordRaw } from 'vue-router'
import { placeOf } from './topics'

/** The list of settings, and the pages that belong to it. */
export const settingsRoutes: RouteRecordRaw[] = [
  {
    path: 'destinations',
    name: 'console-destinations',
    component: () => import('../destinations/DestinationsPage.vue'),
    meta: { title: 'console.destinations', permission: 'SETTINGS_READ', help: 'merchants/merchant-guide#set-shipping-and-taxes' },
  },
  {
    path: 'taxes',
    name: 'console-taxes',
    component: () => import('../taxes/TaxesPage.vue'),
    beforeEnter: ({ query: { tab, ...query } }) => tab !== 'report' || { name: 'console-tax-report', query },
    meta: { title: 'consoleTaxes.title', permission: 'SETTINGS_READ', help: 'merchants/merchant-guide#set-tax-rates' },
  },
  {
    path: 'settings',
    name: 'console-settings',
    component: () => import('./TopicsPage.vue'),
    // A link can name a topic or section in its hash, as in `/console/settings#payments`.
    beforeEnter: ({ hash }) => placeOf(hash.slice(1)) ?? true,
    meta: { title: 'consoleSettings.title', help: 'merchants/merchant-guide#change-the-shop-settings' },
  },
  {
    path: 'settings/:topic',
    name: 'console-settings-topic',
    component: () => import('./SettingsPage.vue'),
    props: true,
    beforeEnter: ({ params, path, hash }) => {
      const place = placeOf(hash.slice(1)) ?? placeOf(String(params.topic)) ?? '/console/settings'
      return place.split('#')[0] === path || place
    },
    meta: { title: 'consoleSettings.title', permission: 'SETTINGS_READ', help: 'merchants/merchant-guide#change-the-shop-settings' },
  },
  {
    path: 'fields',
    name: 'console-fields',
    component: () => import('../fields/FieldsPage.vue'),
    meta: { title: 'consoleFields.title', permission: 'SETTINGS_READ', help: 'merchants/fields' },
  },
  {
    path: 'settings/emails',
    name: 'console-settings-emails',
    component: () => import('../emails/EmailsPage.vue'),
    meta: { title: 'consoleEmails.title', permission: 'SETTINGS_READ', help: 'merchants/storefront#reword-your-emails' },
  },
  {
    path: 'settings/login',
    name: 'console-settings-login',
    component: () => import('../login/LoginProviderPage.vue'),
    meta: { title: 'consoleLogin.title', permission: 'SETTINGS_WRITE', adminOnly: true, help: 'merchants/login' },
  },
  {
    path: 'settings/privacy',
    name: 'console-settings-privacy',
    component: () => import('../privacy/PrivacyPage.vue'),
    meta: { title: 'consolePrivacy.title', permission: 'SETTINGS_WRITE', help: 'merchants/customers#how-long-data-is-kept' },
  },
  {
    path: 'staff',
    name: 'console-staff',
    component: () => import('../staff/StaffPage.vue'),
    meta: { title: 'consoleStaff.title', permission: 'SYSTEM_READ', help: 'merchants/permissions#staff' },
  },
  {
    path: 'security',
    name: 'console-security',
    component: () => import('../security/SecurityPage.vue'),
    meta: { title: 'consoleSecurity.title', help: 'merchants/permissions#two-factor-authentication' },
  },
  { path: 'connections', redirect: { name: 'console-settings', query: { q: 'connections' } } },
  {
    path: 'setup',
    name: 'console-setup',
    component: () => import('../setup/SetupPage.vue'),
    meta: { title: 'consoleSetup.title', permission: 'SETTINGS_READ', help: 'merchants/going-live#follow-the-checklist' },
  },
  {
    path: 'move',
    name: 'console-move',
    component: () => import('../move/MovePage.vue'),
    meta: { title: 'consoleMove.title', permission: 'CATALOGUE_WRITE', help: 'merchants/merchant-guide#move-from-another-shop' },
  },
  { path: 'system', redirect: { name: 'console-status' } },
  {
    path: 'messages/status',
    name: 'console-status',
    component: () => import('../status/StatusPage.vue'),
    meta: { title: 'consoleStatus.title', permission: 'SYSTEM_READ', help: 'operators/operations#problems-and-alerts' },
  },
  {
    path: 'messages/sagas',
    name: 'console-sagas',
    component: () => import('../messages/SagasPage.vue'),
    meta: { title: 'consoleMessages.sagas.title', permission: 'SYSTEM_READ', help: 'operators/operations#an-order-is-stuck' },
  },
  {
    path: 'messages',
    name: 'console-messages',
    component: () => import('../messages/QueuesPage.vue'),
    meta: { title: 'console.system', permission: 'SYSTEM_READ', help: 'operators/operations#a-queue-grows' },
  },
  {
    path: 'messages/dead',
    name: 'console-dead',
    component: () => import('../messages/DeadLettersPage.vue'),
    meta: { title: 'consoleMessages.dead.title', permission: 'SYSTEM_READ', help: 'operators/operations#dead-letters' },
  },
  {
    path: 'messages/dead/:service/:queue/:id',
    name: 'console-dead-letter',
    component: () => import('../messages/DeadLetterPage.vue'),
    props: true,
    meta: { title: 'consoleMessages.deadLetter.title', permission: 'SYSTEM_READ', help: 'operators/operations#dead-letters' },
  },
  {
    path: 'messages/outbox',
    name: 'console-outbox',
    component: () => import('../messages/OutboxPage.vue'),
    meta: { title: 'consoleMessages.outbox.title', permission: 'SYSTEM_READ', help: 'operators/operations#the-outbox-grows' },
  },
  {
    path: 'messages/outbox/:service/:eventId',
    name: 'console-outbox-event',
    component: () => import('../messages/OutboxEventPage.vue'),
    props: true,
    meta: { title: 'consoleMessages.unsentEvent.title', permission: 'SYSTEM_READ', help: 'operators/operations#the-outbox-grows' },
  },
  {
    path: 'messages/audit',
    name: 'console-audit',
    component: () => import('../messages/AuditPage.vue'),
    meta: { title: 'consoleMessages.audit.title', permission: 'SYSTEM_READ', help: 'operators/operations#audit-log' },
  },
  {
    path: 'api-keys',
    name: 'console-api-keys',
    component: () => import('../apiKeys/ApiKeysPage.vue'),
    meta: { title: 'consoleApiKeys.title', permission: 'SYSTEM_READ', help: 'developers/integrating#api-keys' },
  },
  {
    path: 'apps',
    name: 'console-apps',
    component: () => import('../apps/AppsPage.vue'),
    meta: { title: 'consoleApps.title', permission: 'SYSTEM_WRITE', adminOnly: true, help: 'merchants/apps' },
  },
  {
    path: 'apps/:id',
    name: 'console-app',
    component: () => import('../apps/AppPage.vue'),
    props: true,
    meta: { title: 'consoleApps.app', permission: 'SYSTEM_WRITE', adminOnly: true, help: 'merchants/apps' },
  },
  {
    path: 'webhooks',
    name: 'console-webhooks',
    component: () => import('../webhooks/WebhooksPage.vue'),
    meta: { title: 'consoleWebhooks.title', permission: 'SYSTEM_READ', help: 'developers/webhooks' },
  },
  {
    path: 'webhooks/:id',
    name: 'console-webhook',
    component: () => import('../webhooks/WebhookPage.vue'),
    props: true,
    meta: { title: 'consoleWebhooks.webhook', permission: 'SYSTEM_READ', help: 'developers/webhooks#the-delivery-log' },
  },
]

export const isSetting = (path: string) => settingsRoutes.some((route) => `${path}/`.startsWith(`/console/${route.path}/`))
