import { readdir, readFile, writeFile } from 'node:fs/promises'
import { basename, join, resolve } from 'node:path'
import { promisify } from 'node:util'
import { brotliCompress, constants, gzip } from 'node:zlib'

const toBrotli = promisify(brotliCompress)
const toGzip = promisify(gzip)
const TEXT = /\.(js|css|html|svg)$/

/** Smaller responses need the same number of packets with or without compression. */
const WORTHWHILE_BYTES = 1024

/** Brotli's best quality saves another 8%, and takes 60 times as long. */
const QUALITY = { best: 11, fast: 6 }
/** Shorter blocks than by default fit minified code better. */
const SMALLEST_GZIP = { level: 9, memLevel: 6 }

/**
 * Vite plugin that writes Brotli and gzip versions of each text file. The gateway sends the best one that the browser
 * accepts.
 *
 * @param {string[]} firstVisit The names of the chunks that every visitor downloads, which get the best compression.
 * @returns {import('vite').Plugin}
 */
export function compress(firstVisit) {
  let folder = ''
  return {
    name: 'compress',
    apply: 'build',
    configResolved({ root, build }) {
      folder = resolve(root, build.outDir)
    },
    async writeBundle() {
      const names = await readdir(folder, { recursive: true })
      const qualityOf = (name) => (firstVisit.some((chunk) => basename(name).startsWith(`${chunk}-`)) ? QUALITY.best : QUALITY.fast)
      await Promise.all(names.filter((name) => TEXT.test(name)).map((name) => compressFile(join(folder, name), qualityOf(name))))
    },
  }
}

async function compressFile(path, quality) {
  const plain = await readFile(path)
  if (plain.length < WORTHWHILE_BYTES) return
  await writeFile(`${path}.br`, await toBrotli(plain, { params: { [constants.BROTLI_PARAM_QUALITY]: quality } }))
  await writeFile(`${path}.gz`, await toGzip(plain, SMALLEST_GZIP))
}
