// Runs Lighthouse on the home, category and product pages, as the gateway serves them, for a phone and a desktop.
//
//   npm run build && npm run lighthouse
//
// A debug build of prost serves the latest web build, and a release build the embedded one. PROST names the binary.
// SHOP=http://… measures a running demo shop instead. Performance depends on machine load, so the median of RUNS (default 3)
// counts. The run fails if a score is below its minimum.
import process, { argv, env } from 'node:process'
import { launch } from 'chrome-launcher'
import lighthouse, { desktopConfig } from 'lighthouse'
import { LOOPBACK_ONLY, startProst } from '../browser/support/shop.js'
import { firstPages } from '../routes.js'

/** The minimum score of each category. */
const LEAST = { performance: 0.95, accessibility: 0.95, 'best-practices': 1, seo: 0.95 }

/** Lighthouse slows the CPU down four times for a phone, which assumes a fast host. On a slow one, set SLOWDOWN=2. */
const phone = { extends: 'lighthouse:default', settings: { throttling: { cpuSlowdownMultiplier: Number(env.SLOWDOWN ?? 4) } } }
const DEVICES = { phone, desktop: desktopConfig }

const CHROME = {
  chromePath: env.CHROMIUM ?? '/usr/bin/chromium',
  chromeFlags: ['--headless=new', '--no-sandbox', '--disable-gpu', '--disable-dev-shm-usage', ...LOOPBACK_ONLY],
}

const RUNS = Number(env.RUNS ?? 3)
const wanted = argv.slice(2)

/** Each category's sorted scores, and the audits that lost points. */
async function judge(url, device, port) {
  const reports = []
  for (let run = 0; run < RUNS; run++) {
    const flags = { port, output: 'json', onlyCategories: Object.keys(LEAST), logLevel: 'error' }
    const { lhr } = await lighthouse(url, flags, DEVICES[device])
    if (lhr.runtimeError) throw new Error(lhr.runtimeError.message)
    reports.push(lhr)
  }
  const scores = Object.keys(LEAST).map((category) => ({
    category,
    sorted: reports.map((report) => report.categories[category].score).sort((a, b) => a - b),
  }))
  return { scores, faults: faultsOf(reports) }
}

function faultsOf(reports) {
  const lines = reports.flatMap((report) =>
    Object.values(report.categories)
      .flatMap((category) => category.auditRefs)
      .map(({ id }) => report.audits[id])
      .filter(({ score }) => score !== null && score < 0.9)
      .map(({ id, displayValue }) => `      ${id} ${displayValue ?? ''}`),
  )
  return [...new Set(lines)].sort()
}

const median = (sorted) => sorted[Math.floor(sorted.length / 2)]
const isEnough = ({ category, sorted }) => median(sorted) >= LEAST[category]

function print(page, device, { scores, faults }) {
  const text = ({ category, sorted }) => `${category} ${median(sorted)} (${sorted[0]}–${sorted.at(-1)})`
  console.log(`${scores.every(isEnough) ? 'ok  ' : 'FAIL'}  ${page}, ${device}: ${scores.map(text).join(', ')}`)
  if (faults.length > 0) console.log(faults.join('\n'))
}

async function judgeAll(shop, port) {
  const verdicts = []
  for (const [page, path] of Object.entries(firstPages)) {
    if (wanted.length > 0 && !wanted.includes(page)) continue
    for (const device of Object.keys(DEVICES)) {
      const verdict = await judge(shop + path, device, port)
      print(page, device, verdict)
      verdicts.push(...verdict.scores)
    }
  }
  return verdicts.every(isEnough)
}

const own = env.SHOP ? null : await startProst()
const chrome = await launch(CHROME)
try {
  const isFine = await judgeAll(env.SHOP ?? own.origin, chrome.port)
  if (!isFine) process.exitCode = 1
} finally {
  chrome.kill()
  await own?.prost('reset', '--yes')
}
