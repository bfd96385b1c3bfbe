// What the early script and the app both need. It imports no library.

/** Asks the gateway for the cookie that `hasAccount` reads. Scripts cannot read the session's own. */
export const ACCOUNT_HINT = { 'Prost-Account-Hint': '1' }

/** Whether this browser is logged in to an account, whose prices may differ from the anonymous ones. */
export const hasAccount = () => document.cookie.split('; ').includes('prost_account=1')

/** An "Add to cart" that waits for the app. */
export const ADDING = '[data-tap=add][aria-busy]'

export const firstScreen = () => document.getElementById('first-screen')

/** The task after the next frame. A background tab has no frames, and must not wait for one. */
export const nextPaint = () => new Promise((resolve) => (document.hidden ? setTimeout(resolve) : requestAnimationFrame(() => setTimeout(resolve))))

/** Waits until the images can be painted, for at most `ms`. */
export const decoded = (images: Iterable<HTMLImageElement>, ms: number) =>
  Promise.race([Promise.allSettled([...images].map((image) => image.decode())), new Promise((resolve) => setTimeout(resolve, ms))])
