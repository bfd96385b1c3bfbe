/** An account's short id: the end of its id, which varies most. */
export const shortId = (id: string) => id.slice(-8).toUpperCase()
