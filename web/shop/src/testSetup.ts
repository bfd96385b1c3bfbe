import { afterAll, vi } from 'vitest'
import { h } from 'vue'

// Only the running app registers the icons, and Vue warns about each unknown one.
vi.mock('./ui/iconify', async (original) => ({ ...(await original<object>()), Icon: () => h('svg') }))

// Modules such as i18n start a dynamic import when they load. One that is still running when a short test file ends
// fails the whole run.
afterAll(() => vi.dynamicImportSettled())
