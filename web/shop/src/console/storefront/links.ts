export interface Link {
  title: string
  url: string
}

/** The server's rule: a path, or an http, https or mailto URL. */
export const isLink = (text: string) => /^(\/|(https?:\/\/|mailto:|\/)[^/\s\\][^\s\\]*)$/i.test(text.trim())

/** The URL that a bare host name or email address stands for. */
export function completedUrl(text: string): string | null {
  if (/^[^\s@:/]+@[\w.-]+\.[a-z]{2,}$/i.test(text)) return `mailto:${text}`
  return /^[\w.-]+\.[a-z]{2,}(\/\S*)?$/i.test(text) ? `https://${text}` : null
}

export const trimmedLink = ({ title, url }: Link): Link => ({ title: title.trim(), url: url.trim() })

/** The names of a link's invalid fields, below `path`. */
export const invalidLinkFields = ({ title, url }: Link, path: string) => [
  ...(isLink(url) ? [] : [`${path}.url`]),
  ...(title.trim() ? [] : [`${path}.title`]),
]
