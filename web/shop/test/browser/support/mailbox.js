// An SMTP server on loopback that keeps the emails of a test shop.
import { once } from 'node:events'
import { createServer } from 'node:net'
import { createInterface } from 'node:readline'

const decodeQuotedPrintable = (text) =>
  text.replaceAll('=\n', '').replace(/=([0-9A-F]{2})/g, (_, hex) => String.fromCharCode(parseInt(hex, 16)))

/** `emails` fills with the source of each email. Only its ASCII text is readable. */
export async function openMailbox() {
  const emails = []
  const server = createServer((socket) => {
    let message = null
    const lines = createInterface({ input: socket, crlfDelay: Infinity })
    lines.on('error', () => socket.destroy())
    lines.on('line', (line) => {
      if (message === null) {
        if (line === 'DATA') message = ''
        socket.write(line === 'DATA' ? '354 Continue\r\n' : '250 OK\r\n')
      } else if (line === '.') {
        emails.push(decodeQuotedPrintable(message))
        message = null
        socket.write('250 OK\r\n')
      } else message += `${line}\n`
    })
    socket.write('220 Ready\r\n')
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return { url: `smtp://127.0.0.1:${server.address().port}`, emails, close: () => server.close() }
}
