import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'

interface Locked {
  dependencies?: Record<string, string>
}

describe.each(['web/shop', 'examples'])('the lock file of %s', (folder) => {
  const read = (file: string) => JSON.parse(readFileSync(join(import.meta.dirname, '../../../..', folder, file), 'utf8'))
  const { packages } = read('package-lock.json') as { packages: Record<string, Locked> }

  /** When the "latest" tag moves, `npm ci` rejects the lock file and the build fails. */
  it('specifies no dependency by a dist-tag', () => {
    const { overrides = {} } = read('package.json') as { overrides?: Record<string, string> }
    const byTag = Object.values(packages)
      .flatMap(({ dependencies = {} }) => Object.entries(dependencies))
      .filter(([, wanted]) => /^[a-z]+$/.test(wanted))
      .map(([name]) => name)
    expect(byTag.filter((name) => !overrides[name])).toEqual([])
  })
})
