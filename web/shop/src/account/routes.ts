import type { RouteRecordRaw } from 'vue-router'
import { addBundle } from '@/app/i18n'
import { checkoutTexts } from '@/checkout/texts'
import { demoTexts } from '@/demo/texts'
import { accountTexts } from './texts'

export const accountRoutes: RouteRecordRaw[] = [
  {
    path: 'login',
    name: 'login',
    beforeEnter: [() => addBundle(accountTexts), () => addBundle(demoTexts)],
    component: () => import('./LoginPage.vue'),
    meta: { title: 'account.login' },
  },
  {
    path: 'register',
    name: 'register',
    beforeEnter: [() => addBundle(accountTexts)],
    component: () => import('./RegisterPage.vue'),
    meta: { title: 'account.register' },
  },
  {
    path: 'forgotten-password',
    name: 'forgotten-password',
    beforeEnter: [() => addBundle(accountTexts)],
    component: () => import('./ForgottenPage.vue'),
    meta: { title: 'account.forgotten.title' },
  },
  {
    path: 'reset-password',
    name: 'reset-password',
    beforeEnter: [() => addBundle(accountTexts)],
    component: () => import('./ResetPage.vue'),
    meta: { title: 'account.reset.title' },
  },
  {
    path: 'verify-email',
    beforeEnter: [() => addBundle(accountTexts)],
    component: () => import('./verification/VerifyEmailPage.vue'),
    meta: { title: 'account.verify.title', requires: 'login' },
  },
  {
    path: 'setup',
    name: 'setup',
    beforeEnter: [() => addBundle(accountTexts)],
    component: () => import('./SetupPage.vue'),
    meta: { title: 'account.setup.title' },
  },
  {
    path: 'invitation',
    name: 'invitation',
    beforeEnter: [() => addBundle(accountTexts)],
    component: () => import('./invitation/InvitationPage.vue'),
    meta: { title: 'account.invitation.title' },
  },
  {
    path: 'account',
    name: 'account',
    beforeEnter: [() => addBundle(accountTexts), () => addBundle(checkoutTexts)],
    component: () => import('./AccountPage.vue'),
    meta: { title: 'account.title', requires: 'login' },
  },
]
