/** The login page that leads back to a URL. A fragment may hold a token, so it stays a fragment, which browsers never send. */
export function loginFrom(fullPath: string) {
  const [next, hash] = fullPath.split(/(?=#)/)
  return { name: 'login', query: { next }, hash }
}
