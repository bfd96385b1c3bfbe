<script setup lang="ts">
import { nextTick, useTemplateRef, watch } from 'vue'
import type { ComponentPublicInstance } from 'vue'
import NamedText from '@/catalog/NamedText.vue'
import ActionErrors from '@/ui/ActionErrors.vue'
import CartLineItem from './CartLineItem.vue'
import type { Cart } from './useCart'
import { useCartEdits } from './useCartEdits'

/** A cart's editable lines. A removed line can be restored. */
defineProps<{ cart: Cart }>()
const settling = defineModel<boolean>('settling', { default: false })

const { setQuantity, shownQuantity, remove, undo, removed, takePrice, isSettling, errors, fault } = useCartEdits()
watch(isSettling, (value) => (settling.value = value))

// The pressed button disappears with its line, so focus the Undo button.
const undoButton = useTemplateRef<ComponentPublicInstance>('undoButton')
watch(removed, async (line) => {
  if (!line) return
  await nextTick()
  const element: unknown = undoButton.value?.$el
  if (element instanceof HTMLElement) element.focus()
})
</script>

<template>
  <div>
    <div role="status">
      <div v-if="removed" class="my-3 flex items-center justify-between gap-4 rounded-md bg-muted px-4 py-2 text-sm">
        <p class="[overflow-wrap:anywhere]"><NamedText message="cart.removed" :name="removed.name" /></p>
        <UButton ref="undoButton" color="neutral" variant="outline" size="sm" :disabled="isSettling" @click="undo">
          {{ $t('cart.undo') }}
        </UButton>
      </div>
    </div>
    <ActionErrors :errors="errors" :fault="fault" domain="cart" class="my-3" />
    <ul class="divide-y divide-default">
      <CartLineItem
        v-for="line in cart.items"
        :key="line.id"
        :cart="cart"
        :line="line"
        :quantity="shownQuantity(line)"
        :busy="isSettling"
        @choose="setQuantity(line.id, $event)"
        @remove="remove(line)"
        @take-price="takePrice(line)"
      />
    </ul>
  </div>
</template>
