/// <reference types="vitest/config" />
import { availableParallelism } from 'node:os'
import { fileURLToPath } from 'node:url'
import vueI18n from '@intlify/unplugin-vue-i18n/vite'
import ui from '@nuxt/ui/vite'
import vue from '@vitejs/plugin-vue'
import { defineConfig } from 'vite'
import { compress } from './scripts/compress.js'
import { consoleIcons } from './scripts/consoleIcons.js'
import { consoleVueUse } from './scripts/consoleVueUse.js'
import { contentSecurityPolicy } from './scripts/contentSecurityPolicy.js'
import { firstData } from './scripts/firstData.js'
import { manual } from './scripts/manual.js'

const here = (path: string) => fileURLToPath(new URL(path, import.meta.url))

/** The shop that the dev and preview servers proxy to: `PROST_URL=http://127.0.0.1:9100 npm run dev`. */
const shop = process.env.PROST_URL ?? 'http://127.0.0.1:8080'
const proxy = Object.fromEntries(
  ['/graphql', '/custom.css', '/downloads', '/favicon.ico', '/file-uploads', '/fonts', '/images', '/manual', '/mcp', '/pictures', '/imports', '/tax-rate-imports', '/test-payments', '/unsubscribe'].map((path) => [path, { target: shop, ws: path === '/graphql' }]),
)

const isOneOf = (files: string[]) => (id: string) => files.some((file) => id.endsWith(file))

/**
 * The three chunks of a catalogue visit, each with its imports: the head start and Vite's preload helper; the shell and
 * the home page; and the other catalogue pages. HTTP/1.1 allows six requests at a time, so fifty small files would be
 * slow.
 */
const GROUPS = [
  { name: 'headStart', test: isOneOf(['/src/app/headStart.ts', 'vite/preload-helper.js']), priority: 5 },
  { name: 'shop', test: isOneOf(['/src/app/main.ts', '/src/app/shell/ShopLayout.vue', '/src/sections/HomePage.vue']), priority: 4 },
  { name: 'catalog', test: isOneOf(['/src/catalog/ProductListPage.vue', '/src/catalog/ProductPage.vue']), priority: 3 },
  // Nuxt UI's basics, which nearly every other page needs.
  { name: 'controls', test: isOneOf(['Button', 'Form', 'FormField', 'Input', 'Skeleton'].map((name) => `/runtime/components/${name}.vue`)), priority: 2 },
  // The way from "Add to cart" to the order; see checkout/prefetch.ts.
  { name: 'cart', test: isOneOf(['/src/cart/CartDrawer.vue', '/src/cart/DrawerTotal.vue']), priority: 1 },
  { name: 'checkout', test: isOneOf(['/src/checkout/CheckoutPage.vue']) },
]

/** Nuxt UI bundles the default icons of all its components. No component in use needs these. */
const UNUSED_ICONS =
  'caution chevronDoubleLeft chevronDoubleRight copy copyCheck drag ellipsis eye eyeOff file folder folderOpen hash info menu panelClose panelOpen reload star stop system tip upload warning'

// The gateway embeds web/dist/shop and serves it at /.
export default defineConfig({
  resolve: {
    alias: [
      { find: /^@\//, replacement: `${here('./src')}/` },
      // Nuxt UI fetches unknown icons over the network. This replacement never does.
      { find: /^@iconify\/vue$/, replacement: here('./src/ui/iconify.ts') },
    ],
  },
  plugins: [
    vue(),
    ui({
      autoImport: false,
      components: { dts: false },
      dts: false,
      // The theme is ours: src/app/theme.
      colorMode: false,
      experimental: { componentDetection: true },
      icon: { clientBundle: { scan: { globInclude: ['src/**/*.{vue,ts}'], globExclude: ['node_modules', 'src/console/**'] } } },
      theme: { colors: ['primary', 'success', 'info', 'warning', 'error'] },
      ui: {
        colors: { primary: 'primary', neutral: 'neutral' },
        icons: Object.fromEntries(UNUSED_ICONS.split(' ').map((name) => [name, ''])),
      },
    }),
    vueI18n({
      include: here('./src/**/i18n/*.json'),
      runtimeOnly: true,
      dropMessageCompiler: true,
      compositionOnly: true,
      fullInstall: false,
    }),
    consoleIcons(here('./src/console')),
    consoleVueUse(here('./src/console')),
    firstData(here('./src')),
    manual(here('../../docs'), here('./scripts/manual.css')),
    compress(GROUPS.map(({ name }) => name)),
  ],
  define: {
    __VUE_OPTIONS_API__: false,
  },
  build: {
    outDir: '../dist/shop',
    emptyOutDir: true,
    target: 'es2022',
    modulePreload: { polyfill: false },
    assetsInlineLimit: 0,
    reportCompressedSize: false,
    // A test measures the first visit, compressed.
    chunkSizeWarningLimit: 600,
    rolldownOptions: {
      output: {
        codeSplitting: { groups: GROUPS },
        // The first chunk lists all others, so short names keep it small.
        chunkFileNames: ({ name }) => `assets/${GROUPS.some((group) => group.name === name) ? '[name]-' : ''}[hash].js`,
      },
      // Plugin timings are noise for someone who only wants to start the shop.
      checks: { bundlerTimings: false },
    },
  },
  server: { proxy },
  preview: { proxy, headers: { 'Content-Security-Policy': contentSecurityPolicy } },
  // Vitest leaves dependency pre-bundling on in the environment of its VM pool, where it fails on Nuxt UI's `#imports`.
  environments: process.env.VITEST ? { __vitest_vm__: { optimizeDeps: { noDiscovery: true } } } : {},
  test: {
    environment: 'happy-dom',
    include: ['src/**/*.test.ts'],
    setupFiles: ['src/testSetup.ts'],
    // Compiling a lazily imported component takes many seconds on a busy host.
    hookTimeout: 60_000,
    testTimeout: 30_000,
    // Each file gets its own VM context, which is much cheaper than its own process.
    pool: 'vmThreads',
    // With one worker, the default on two cores, Vitest 4 runs all files in one context, where they share mocks and modules.
    maxWorkers: Math.max(2, availableParallelism() - 1),
  },
})
