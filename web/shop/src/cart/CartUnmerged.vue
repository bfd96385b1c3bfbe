<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import type { UserError } from '@/graphql/errors'
import { graphql } from '@/graphql/tada'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import { useErrorText } from '@/ui/useErrorText'
import { useCart } from './useCart'

/** Lists the items of a cart that could not be merged into the account's, and says why. */
const props = defineProps<{ cartId: string; reason: UserError }>()

// The documents are here because `documents.ts` is part of the first visit.
const UnmergedCartQuery = graphql(`
  query UnmergedCart($id: ID!) {
    cart(id: $id) {
      id
      items {
        id
        name
        quantity
      }
    }
  }
`)
const ClearCartMutation = graphql(`
  mutation ClearCart($input: ClearCartInput!) {
    clearCart(input: $input) {
      userErrors {
        ...UserErrorFields
      }
    }
  }
`)

const { data } = useQuery({ query: UnmergedCartQuery, variables: computed(() => ({ id: props.cartId })) })
const { run: clear, pending, userErrors, fault } = useAction(ClearCartMutation)
const { refresh } = useCart()
const textOf = useErrorText('cart')

async function discard() {
  if (await clear({ cartId: props.cartId })) await refresh()
}
</script>

<template>
  <div role="status" class="border-l-2 border-warning py-1 pl-4 text-sm">
    <p class="font-medium text-highlighted">{{ $t('cart.unmerged.title') }}</p>
    <p class="mt-0.5 text-muted">{{ textOf(reason) }} {{ $t('cart.unmerged.text') }}</p>
    <ul class="mt-2">
      <li v-for="item in data?.cart?.items" :key="item.id" class="[overflow-wrap:anywhere]">
        {{ item.quantity }} × {{ item.name }}
      </li>
    </ul>
    <div class="mt-3 flex flex-wrap gap-3">
      <UButton color="neutral" variant="outline" size="sm" @click="() => void refresh()">{{ $t('ui.retry') }}</UButton>
      <UButton color="neutral" variant="outline" size="sm" :loading="pending" @click="discard">
        {{ $t('cart.unmerged.discard') }}
      </UButton>
    </div>
    <ActionErrors :errors="userErrors" :fault="fault" domain="cart" class="mt-3" />
  </div>
</template>
