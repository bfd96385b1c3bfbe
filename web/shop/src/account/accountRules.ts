/** The server's rules for account fields, repeated here so that errors appear at once. */
const EMAIL = /^[^\s@.]+(\.[^\s@.]+)*@[^\s@]+$/
const MIN_PASSWORD_CHARS = 8
const MAX_PASSWORD_BYTES = 72
const MAX_USERNAME_CHARS = 64
const MAX_EMAIL_CHARS = 254

export type AccountField = 'email' | 'username' | 'password' | 'newPassword'

/** Keys below `account.errors`, by field; empty if all fields are valid. */
export function faultsOf(fields: Partial<Record<AccountField, string>>): { name: AccountField; key: string }[] {
  const rules: Record<AccountField, (value: string) => boolean> = {
    email: (value) => EMAIL.test(visible(value)) && visible(value).length <= MAX_EMAIL_CHARS,
    username: (value) => value.trim().length > 0 && value.length <= MAX_USERNAME_CHARS,
    password: isPassword,
    newPassword: isPassword,
  }
  return (Object.entries(fields) as [AccountField, string][])
    .filter(([name, value]) => !rules[name](value))
    .map(([name]) => ({ name, key: `account.errors.${name}` }))
}

/** Whether the typed text is the stored address, whose domain is in punycode. */
export function isSameEmail(typed: string, stored: string): boolean {
  const address = visible(typed).toLowerCase()
  if (address === stored.toLowerCase()) return true
  const [local, domain] = address.split('@')
  try {
    return `${local}@${new URL(`http://${domain}`).hostname}` === stored.toLowerCase()
  } catch {
    return false
  }
}

/** Removes the invisible marks that come with a pasted address, as the server does. */
function visible(text: string): string {
  return text.replace(/\p{Default_Ignorable_Code_Point}/gu, '').trim()
}

function isPassword(value: string): boolean {
  return [...value].length >= MIN_PASSWORD_CHARS && new TextEncoder().encode(value).length <= MAX_PASSWORD_BYTES
}
