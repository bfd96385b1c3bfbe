<script setup lang="ts">
import type { ResultOf } from '@/graphql/tada'
import { useFormat } from '@/ui/useFormat'
import type { ReviewFields } from './documents'
import StarRating from './StarRating.vue'

defineProps<{ review: ResultOf<typeof ReviewFields> }>()
const { date } = useFormat()
</script>

<template>
  <div class="space-y-2 wrap-anywhere">
    <p>
      <StarRating :value="review.rating" />
      {{ ' ' }}
      <bdi class="ml-1 font-medium text-highlighted">{{ review.authorName ?? $t('reviews.anonymous') }}</bdi>
    </p>
    <p class="text-sm text-muted">
      {{ $t(review.verified ? 'reviews.verified' : 'reviews.imported') }} · {{ date(review.createdAt) }}
    </p>
    <p v-if="review.text" class="whitespace-pre-line text-toned">{{ review.text }}</p>
    <p v-if="review.reply" class="border-l-2 border-default pl-4 text-sm whitespace-pre-line text-toned">
      <strong class="block font-medium text-highlighted">{{ $t('reviews.reply') }}</strong>
      {{ review.reply }}
    </p>
    <p v-if="review.rejectionReason" class="text-sm text-warning">
      {{ $t('reviews.rejected', { reason: review.rejectionReason }) }}
    </p>
  </div>
</template>
