import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'

const read = (file: string) => JSON.parse(readFileSync(join(import.meta.dirname, '../..', file), 'utf8'))

/** When the "latest" tag moves, `npm ci` rejects the lock file and the build fails. */
it('no dependency is specified by a dist-tag', () => {
  const { packages } = read('package-lock.json') as { packages: Record<string, { dependencies?: Record<string, string> }> }
  const { overrides } = read('package.json') as { overrides: Record<string, string> }
  const byTag = Object.values(packages)
    .flatMap(({ dependencies = {} }) => Object.entries(dependencies))
    .filter(([, wanted]) => /^[a-z]+$/.test(wanted))
    .map(([name]) => name)
  expect(byTag).toContain('third-party-web')
  expect(byTag.filter((name) => !overrides[name])).toEqual([])
})
