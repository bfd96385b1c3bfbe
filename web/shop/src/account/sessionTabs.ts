import type { Session } from '@/graphql/session'

type News = 'login' | 'logout'

const channel = openChannel()

/** A browser that blocks storage may block this too. Each tab then notices on its next request. */
function openChannel(): BroadcastChannel | null {
  try {
    return new BroadcastChannel('prost.session')
  } catch {
    return null
  }
}

/** Notifies the other tabs of a login or logout. */
export function tellTabs(news: News) {
  channel?.postMessage(news)
}

/** Applies logins and logouts from other tabs, which share the cookie. */
export function followTabs(session: Session) {
  if (!channel) return
  channel.onmessage = ({ data }: MessageEvent<News>) => {
    if (data === 'logout') return session.adopt(null)
    // Without a connection the session stays as it is until the next request.
    session.refresh().catch(() => undefined)
  }
}
