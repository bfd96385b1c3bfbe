import { nextTick, onMounted, readonly, ref } from 'vue'

/** The first page's parts that wait to render, in page order. */
const waiting: (() => void)[] = []
let isRendering = false
let isFirstPage = true
/** Settles when the page itself has been rendered. */
let page: Promise<unknown> = Promise.resolve()

/**
 * Whether a part may render. On the first page of a visit, off-screen parts wait for the first paint and then render
 * one by one, so that a slow phone paints sooner and stays responsive. Later pages render at once.
 */
export function useTurn() {
  const isDue = ref(!isFirstPage)
  if (isFirstPage) {
    onMounted(() => {
      waiting.push(() => (isDue.value = true))
      if (!isRendering) void renderInTurns()
    })
  }
  return readonly(isDue)
}

/** Whether the page may render: one task after the shell, which makes two short tasks instead of a long one. */
export function usePageTurn() {
  const isDue = ref(!isFirstPage)
  if (isFirstPage) {
    page = new Promise((resolve) => {
      onMounted(async () => {
        await nextTask()
        isDue.value = true
        resolve(nextTick())
      })
    })
  }
  return readonly(isDue)
}

async function renderInTurns() {
  isRendering = true
  await page
  await firstPictures()
  while (waiting.length > 0) {
    await nextPaint()
    waiting.shift()?.()
  }
  isRendering = false
}

/** The longest wait for the first images, which a phone paints sooner if it does nothing else. */
const PICTURES_WAIT_MS = 500

/** The page's first images. */
function firstPictures() {
  const eager = [...document.querySelectorAll('img')].filter((image) => image.loading !== 'lazy')
  const areShown = Promise.allSettled(eager.map((image) => image.decode()))
  return Promise.race([areShown, new Promise((resolve) => setTimeout(resolve, PICTURES_WAIT_MS))])
}

const nextTask = () => new Promise((resolve) => setTimeout(resolve))

/** The task after the next frame. A background tab has no frames, and must not wait for one. */
const nextPaint = () =>
  new Promise((resolve) => (document.hidden ? setTimeout(resolve) : requestAnimationFrame(() => setTimeout(resolve))))

/** Called when the visitor navigates to another page. */
export function endFirstPage() {
  isFirstPage = false
}
