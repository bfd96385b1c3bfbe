import { expect, it } from 'vitest'
import { offerVideos, videoAt } from './videos'

it.each([
  ['https://youtu.be/a-1?si=x&t=1m5s', 'https://www.youtube.com/watch?v=a-1&t=65'],
  ['https://m.youtube.com/watch?app=x&v=a_1', 'https://www.youtube.com/watch?v=a_1'],
  ['https://player.vimeo.com/video/7?h=ab', 'https://vimeo.com/7/ab'],
  ['https://youtube.com.example.com/embed/a', undefined],
])('finds the video at %s', (url, page) => {
  expect(videoAt(url)?.page).toBe(page)
})

it('loads the player only on a click', () => {
  // Outside the document, a frame requests nothing.
  const text = Object.assign(document.createElement('div'), { innerHTML: '<a href="https://vimeo.com/7/ab" title="Video">Video</a>' })
  offerVideos(text, (provider) => `Play on ${provider}`)
  expect([text.textContent, text.querySelector('iframe')]).toEqual(['Play on Vimeo', null])
  text.querySelector('a')?.click()
  expect(text.querySelector('iframe')?.src).toBe('https://player.vimeo.com/video/7?autoplay=1&dnt=1&h=ab')
})
