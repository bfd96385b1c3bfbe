/** The pages of the shop's settings, each with the sections that it shows. */
export const TOPICS: Record<string, string[]> = {
  general: ['general', 'seller', 'home'],
  languages: ['languages'],
  payments: ['payments'],
  invoices: ['invoices', 'business', 'seller'],
  returns: ['returns', 'legal'],
  reviews: ['reviews'],
  reminders: ['reminders'],
  notifications: ['notifications'],
  filters: ['filters'],
  tracking: ['tracking'],
  password: ['password'],
}

/** Topics with a route of their own. */
export const OTHER_PAGES: { name: string; title: string }[] = [
  { name: 'console-settings-emails', title: 'consoleEmails.title' },
]

export const topicOf = (section: string) => Object.keys(TOPICS).find((topic) => TOPICS[topic]?.includes(section))
export const pathOf = (topic: string) => (topic === 'general' ? '/console/settings' : `/console/settings/${topic}`)
