/** "Tea notes" for `tea-notes`. */
export const blogTitle = (blog: string) => blog.replace(/[-_]/g, ' ').replace(/^./u, (first) => first.toUpperCase())

export const statusOf = (post: { published: boolean; publishedAt: string }) =>
  post.published ? (Date.parse(post.publishedAt) > Date.now() ? 'scheduled' : 'published') : 'draft'
