import type { ConnectionKind } from '../connections/useConnections'

/** An entry in the list of settings. `consoleSettings.topics.ID` describes it. */
interface Topic {
  id: string
  icon: string
  /** The path and the title's key of a topic with a page of its own. The others share `SettingsPage`. */
  page?: [path: string, title: string]
  /** The sections on `SettingsPage`. */
  sections?: string[]
  /** A topic that the page links to. */
  related?: string
}

export const GROUPS: Record<string, Topic[]> = {
  store: [
    { id: 'general', icon: 'i-lucide-store', sections: ['general', 'seller', 'domain', 'home'] },
    { id: 'languages', icon: 'i-lucide-globe', sections: ['languages'] },
    { id: 'email', icon: 'i-lucide-mail', sections: ['mailServer', 'notifications', 'reminders'], related: 'emails' },
    { id: 'emails', icon: 'i-lucide-mail-open', page: ['settings/emails', 'consoleEmails.title'] },
    { id: 'staff', icon: 'i-lucide-users-round', page: ['staff', 'consoleStaff.title'] },
    { id: 'security', icon: 'i-lucide-shield-check', page: ['security', 'consoleSecurity.title'] },
    { id: 'login', icon: 'i-lucide-log-in', page: ['settings/login', 'consoleLogin.title'] },
    { id: 'privacy', icon: 'i-lucide-user-round-x', page: ['settings/privacy', 'consolePrivacy.title'] },
  ],
  selling: [
    { id: 'payments', icon: 'i-lucide-credit-card', sections: ['providers', 'capture', 'stripe', 'manual'] },
    { id: 'checkout', icon: 'i-lucide-shopping-cart', sections: ['limits', 'business'] },
    { id: 'shipping', icon: 'i-lucide-truck', page: ['destinations', 'console.destinations'] },
    { id: 'taxes', icon: 'i-lucide-percent', page: ['taxes', 'consoleTaxes.title'] },
    { id: 'invoices', icon: 'i-lucide-file-text', sections: ['invoices'] },
    { id: 'returns', icon: 'i-lucide-undo-2', sections: ['returns', 'legal'] },
    { id: 'stock', icon: 'i-lucide-warehouse', sections: ['stock'], related: 'locations' },
    { id: 'locations', icon: 'i-lucide-map-pin', page: ['stock/locations', 'consoleStock.locations.title'] },
    { id: 'fields', icon: 'i-lucide-text-cursor-input', page: ['fields', 'consoleFields.title'] },
  ],
  storefront: [
    { id: 'theme', icon: 'i-lucide-palette', page: ['theme', 'consoleThemes.title'] },
    { id: 'menus', icon: 'i-lucide-menu', page: ['menus', 'consoleStorefront.menus.title'] },
    { id: 'pages', icon: 'i-lucide-scale', page: ['pages', 'consoleSettings.topics.pages.title'] },
    { id: 'filters', icon: 'i-lucide-list-filter', sections: ['filters'] },
    { id: 'search', icon: 'i-lucide-search', page: ['search', 'consoleSearch.title'] },
    { id: 'reviews', icon: 'i-lucide-star', sections: ['reviews'] },
    { id: 'tracking', icon: 'i-lucide-chart-line', sections: ['tracking'] },
    { id: 'password', icon: 'i-lucide-lock', sections: ['password'] },
    { id: 'redirects', icon: 'i-lucide-signpost', page: ['redirects', 'consoleRedirects.title'] },
    { id: 'translations', icon: 'i-lucide-languages', page: ['translations', 'consoleTranslations.title'] },
  ],
  integrations: [
    { id: 'apps', icon: 'i-lucide-blocks', page: ['apps', 'consoleApps.title'] },
    { id: 'apiKeys', icon: 'i-lucide-key-round', page: ['api-keys', 'consoleApiKeys.title'] },
    { id: 'webhooks', icon: 'i-lucide-webhook', page: ['webhooks', 'consoleWebhooks.title'] },
  ],
  operation: [
    { id: 'setup', icon: 'i-lucide-list-checks', page: ['setup', 'consoleSetup.title'] },
    { id: 'move', icon: 'i-lucide-import', page: ['move', 'consoleMove.title'] },
    { id: 'backups', icon: 'i-lucide-database-backup', sections: ['backups'] },
    { id: 'system', icon: 'i-lucide-activity', page: ['messages/status', 'console.system'] },
  ],
}

export const TOPICS = Object.values(GROUPS).flat()
export const pathOf = ({ id, page }: Topic) => `/console/${page?.[0] ?? `settings/${id}`}`
export const titleOf = ({ id, page }: Topic) => page?.[1] ?? `consoleSettings.topics.${id}.title`

/** The sections that show connections. The others are parts of the settings form. */
export const CONNECTIONS: Record<string, ConnectionKind[]> = { providers: ['STRIPE', 'PAYPAL'], mailServer: ['EMAIL'], backups: ['BACKUPS'] }

/** The URL of the topic or section with this id. */
export function placeOf(id: string) {
  const topic = TOPICS.find((one) => one.id === id || one.sections?.includes(id))
  return topic && pathOf(topic) + (topic.id === id ? '' : `#${id}`)
}
