/** Common mail domains. Those that resemble another are listed so that they are left alone. */
const DOMAINS = `gmail.com googlemail.com hotmail.com outlook.com yahoo.com icloud.com aol.com live.com protonmail.com comcast.net
  gmx.de gmx.net web.de t-online.de freenet.de orange.fr wanadoo.fr laposte.net libero.it ziggo.nl bluewin.ch
  hotmail.de hotmail.fr hotmail.it hotmail.es hotmail.nl hotmail.co.uk outlook.de outlook.fr yahoo.de yahoo.fr yahoo.co.uk
  mail.com email.com ymail.com`.split(/\s+/)

/** Whether one added, missing, changed or swapped character makes the difference. */
function isOneOff(typed: string, known: string) {
  const at = [...`${typed} `].findIndex((letter, index) => letter !== known[index])
  const [a, b] = [typed.slice(at), known.slice(at)]
  return [a.slice(1), a.charAt(1) + a.charAt(0) + a.slice(2)].includes(b) || [a, a.slice(1)].includes(b.slice(1))
}

/** The address that the shopper probably meant, if its domain looks mistyped. */
export function suggestEmail(email: string): string | undefined {
  const [name, typed = ''] = email.trim().split('@')
  const domain = typed.toLowerCase()
  // These providers have a domain in most countries.
  if (DOMAINS.includes(domain) || /^(hotmail|outlook|yahoo|live|gmx)\.(?!co$|cm$|om$)\w\w$/.test(domain)) return undefined
  const repaired = domain.replace(/\.(con|cmo|ocm|comm|vom)$/, '.com')
  const meant = DOMAINS.find((known) => known === repaired) ?? DOMAINS.find((known) => isOneOff(repaired, known)) ?? repaired
  return meant === domain ? undefined : `${name}@${meant}`
}

export const lacksHouseNumber = ({ line1, line2 }: { line1: string; line2: string }) => line1.trim() !== '' && !/\p{N}/u.test(line1 + line2)
