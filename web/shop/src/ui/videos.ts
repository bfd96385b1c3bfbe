const YOUTUBE = /^https?:\/\/(?:www\.|m\.)?(?:youtu\.be\/|youtube(?:-nocookie)?\.com\/(?:embed\/|shorts\/|live\/|watch\?(?:.*&)?v=))([\w-]+)/
const VIMEO = /^https?:\/\/(?:www\.|player\.)?vimeo\.com\/(?:video\/)?(\d+)(?:(?:\/|.*[?&]h=)(\w+))?/

/** The URLs of a video's page and player, or undefined if it is not on YouTube or Vimeo. */
export function videoAt(url: string) {
  const [, youtube] = YOUTUBE.exec(url) ?? []
  if (youtube) {
    const [, hours = 0, minutes = 0, seconds = 0] = /[?&](?:t|start)=(?:(\d+)h)?(?:(\d+)m)?(\d*)/.exec(url) ?? []
    const start = Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds)
    const page = `https://www.youtube.com/watch?v=${youtube}${start ? `&t=${start}` : ''}`
    return { provider: 'YouTube', page, player: `https://www.youtube-nocookie.com/embed/${youtube}?autoplay=1&start=${start}` }
  }
  const [, vimeo, unlistedKey] = VIMEO.exec(url) ?? []
  if (!vimeo) return undefined
  const player = `https://player.vimeo.com/video/${vimeo}?autoplay=1&dnt=1${unlistedKey ? `&h=${unlistedKey}` : ''}`
  return { provider: 'Vimeo', page: `https://vimeo.com/${vimeo}${unlistedKey ? `/${unlistedKey}` : ''}`, player }
}

/** Makes each video link name its provider, and load the player on a click. */
export function offerVideos(text: HTMLElement, labelOf: (provider: string) => string) {
  for (const link of text.querySelectorAll<HTMLAnchorElement>('a[title=Video]')) {
    const video = videoAt(link.href)
    if (!video) continue
    link.textContent = labelOf(video.provider)
    link.onclick = (event) => {
      event.preventDefault()
      // YouTube refuses to play without a referrer.
      const properties = { title: video.provider, allow: 'autoplay; fullscreen', referrerPolicy: 'strict-origin', src: video.player }
      const player = Object.assign(document.createElement('iframe'), properties)
      link.replaceWith(player)
      player.focus()
    }
  }
}
