// The catalogue's other pages, in a separate chunk so that the home page does not wait for them.
export const listPage = () => import('./ProductListPage.vue')
export const productPage = () => import('./ProductPage.vue')
