<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { computed, reactive, ref, watch } from 'vue'
import type { ResultOf } from '@/graphql/tada'
import FaultNotice from '@/ui/FaultNotice.vue'
import PlainButton from '@/ui/PlainButton.vue'
import { useFormat } from '@/ui/useFormat'
import { ProductReviewsQuery } from './documents'
import type { ReviewFields } from './documents'
import ReviewEntry from './ReviewEntry.vue'
import StarRating from './StarRating.vue'

/** A product's published reviews. Directive 2005/29/EC, Art. 7(6) requires the note on how they are verified. */
const props = defineProps<{ groupId: string; average: number; count: number }>()
const { number } = useFormat()
const after = ref<string | null>(null)
const { data, error, fetching, executeQuery } = useQuery({
  query: ProductReviewsQuery,
  variables: computed(() => ({ groupId: props.groupId, after: after.value })),
})
const loaded = reactive(new Map<string, ResultOf<typeof ReviewFields>>())
watch(data, (page) => page?.reviews.edges.forEach(({ node }) => loaded.set(node.id, node)), { immediate: true })
</script>

<template>
  <section id="reviews" class="mt-16 grid scroll-mt-24 gap-x-14 border-t border-default pt-12 md:grid-cols-[1fr_2fr]">
    <div class="space-y-3">
      <h2 class="text-heading font-semibold text-highlighted">{{ $t('reviews.title') }}</h2>
      <p class="text-lg">
        <span aria-hidden="true" class="mr-1 font-semibold">{{ number(average) }}</span>
        {{ ' ' }}
        <StarRating :value="average" :count="count" />
      </p>
      <p class="text-sm text-muted">{{ $t('reviews.policy') }}</p>
    </div>
    <div class="max-w-prose divide-y divide-default">
      <ReviewEntry v-for="[id, review] in loaded" :key="id" :review="review" class="py-5" />
      <FaultNotice v-if="error" :fault="error" @retry="executeQuery()" />
      <PlainButton
        v-else-if="data?.reviews.pageInfo.hasNextPage"
        variant="outline"
        class="mt-5"
        :loading="fetching"
        @click="after = data.reviews.pageInfo.endCursor"
      >
        {{ $t('reviews.more') }}
      </PlainButton>
    </div>
  </section>
</template>
