/** Values of the `sizes` attribute: how wide an image is shown. */
export const SIZES = {
  thumbnail: '100px',
  card: '(min-width: 640px) 300px, 50vw',
  large: '(min-width: 1024px) 600px, 100vw',
  banner: '(min-width: 1200px) 1200px, 100vw',
}

/** The `srcset` of an image that the shop stores; other images exist in one size. */
export const srcsetOf = (src: string): string | undefined =>
  src.startsWith('/pictures/') ? [200, 400, 800, 1200, 2048].map((size) => `${src}?size=${size} ${size}w`).join() : undefined
