import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { defineComponent } from 'vue'
import { onSession } from '@/graphql/testSession'
import { createShopRouter } from './router'

/** Fails like a dynamic import of the build: Vite emits its event before the router gets the error. */
function failToLoad() {
  const error = new TypeError('Failed to fetch dynamically imported module')
  window.dispatchEvent(Object.assign(new Event('vite:preloadError'), { payload: error }))
  return Promise.reject(error)
}

const EmptyPage = defineComponent(() => () => null)

/** A tab on the home page, with a link to a page whose chunk is missing until the test restores it. */
async function openTab() {
  const file = { load: failToLoad as () => Promise<typeof EmptyPage> }
  const router = createShopRouter(onSession(() => Promise.resolve(null)).session)
  router.addRoute({ path: '/here', component: EmptyPage })
  router.addRoute({ path: '/old', component: () => file.load() })
  await router.push('/here')
  const click = (path: string) => router.push(path).catch(() => undefined)
  return { router, file, click }
}

describe('a link to a page whose chunk a release removed', () => {
  const assign = vi.fn()
  const complain = vi.fn()

  beforeEach(() => {
    sessionStorage.clear()
    vi.spyOn(window.location, 'assign').mockImplementation(assign)
    vi.spyOn(console, 'error').mockImplementation(complain)
  })
  afterEach(() => {
    vi.restoreAllMocks()
    assign.mockReset()
    complain.mockReset()
  })

  it('causes a full page load', async () => {
    const { click } = await openTab()
    await click('/old?page=2')
    expect(assign.mock.calls).toEqual([[`${window.location.origin}/old?page=2`]])
  })

  it('causes only one full load until the page has rendered', async () => {
    await (await openTab()).click('/old')
    const { file, click, router } = await openTab()
    await click('/old')
    expect(assign).toHaveBeenCalledTimes(1)
    expect(complain).toHaveBeenCalledTimes(1)

    file.load = () => Promise.resolve(EmptyPage)
    await click('/old')
    expect(router.currentRoute.value.path).toBe('/old')
    await (await openTab()).click('/old')
    expect(assign).toHaveBeenCalledTimes(2)
  })

  it('stays on the current page while offline', async () => {
    vi.spyOn(navigator, 'onLine', 'get').mockReturnValue(false)
    await (await openTab()).click('/old')
    expect(assign).not.toHaveBeenCalled()
  })

  it('causes no full load for other errors', async () => {
    const { file, click } = await openTab()
    const mistake = new TypeError('undefined is not a function')
    file.load = () => Promise.reject(mistake)
    await click('/old')
    expect(assign).not.toHaveBeenCalled()
    expect(complain).toHaveBeenCalledWith(mistake)
  })
})
