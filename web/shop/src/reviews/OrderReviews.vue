<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { computed, watch } from 'vue'
import OrderSection from '@/orders/OrderSection.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import { ReviewableProductsQuery } from './documents'
import ReviewEntry from './ReviewEntry.vue'
import ReviewForm from './ReviewForm.vue'

/** A form or the customer's review for each shipped product of an order. */
const props = defineProps<{ order: { id: string; status: string }; token?: string }>()
const variables = computed(() => ({ orderId: props.order.id, token: props.token }))
const { data, error, executeQuery } = useQuery({
  query: ReviewableProductsQuery,
  variables,
  requestPolicy: 'network-only',
})
watch(
  () => props.order.status,
  () => executeQuery(),
)
</script>

<template>
  <FaultNotice v-if="error" :fault="error" @retry="executeQuery()" />
  <OrderSection v-else-if="data?.reviewableProducts?.length" :title="$t('reviews.form.title')" class="max-w-prose">
    <li v-for="{ productId, name, review } in data.reviewableProducts" :key="productId" class="space-y-2 py-4">
      <h3 class="font-medium text-highlighted">{{ name }}</h3>
      <p role="status" class="text-success">{{ review?.status === 'PENDING' ? $t('reviews.form.thanks') : '' }}</p>
      <ReviewEntry v-if="review" :review="review" />
      <ReviewForm v-else :purchase="{ ...variables, productId }" :name="name" @sent="executeQuery()" />
    </li>
  </OrderSection>
</template>
