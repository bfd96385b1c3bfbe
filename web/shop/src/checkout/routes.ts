import type { RouteRecordRaw } from 'vue-router'
import { addBundle } from '@/app/i18n'
import { demoTexts } from '@/demo/texts'
import { checkoutTexts } from './texts'

export const checkoutRoutes: RouteRecordRaw[] = [
  {
    path: 'checkout',
    name: 'checkout',
    beforeEnter: [() => addBundle(checkoutTexts), () => addBundle(demoTexts)],
    component: () => import('./CheckoutPage.vue'),
    meta: { title: 'checkout.title', requires: 'session' },
  },
  {
    path: 'reminders/:kind(cart|stock)',
    name: 'reminder',
    beforeEnter: () => addBundle(checkoutTexts),
    component: () => import('@/reminders/LinkPage.vue'),
    meta: { title: 'checkout.reminders.title', requires: 'session' },
  },
  { path: 'checkout/:step(address|payment|review)', redirect: '/checkout' },
]
