import { defineAsyncComponent } from 'vue'
import { addBundle } from '@/app/i18n'
import { ordersTexts } from '@/orders/texts'

/** The storefront's dialog, which needs the storefront's translations. */
export const AddressDialog = defineAsyncComponent(async () => {
  await addBundle(ordersTexts)
  return import('@/orders/AddressDialog.vue')
})
