<script setup lang="ts">
import { reactive } from 'vue'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import PlainButton from '@/ui/PlainButton.vue'
import { CreateReviewMutation } from './documents'

/** Shows only the stars until one is chosen, so that a long order stays short. */
const props = defineProps<{ purchase: { orderId: string; productId: string; token?: string }; name: string }>()
const emit = defineEmits<{ sent: [] }>()
const { run, pending, userErrors, fault } = useAction(CreateReviewMutation)
const form = reactive({ rating: 0, text: '', authorName: '' })

async function submit() {
  if (await run({ ...props.purchase, ...form })) emit('sent')
}

const glyph = (stars: number) => (stars <= form.rating ? '★' : '☆')
</script>

<template>
  <form class="space-y-4" @submit.prevent="submit">
    <div role="radiogroup" :aria-label="name" class="flex">
      <label
        v-for="stars in 5"
        :key="stars"
        class="relative grid size-11 place-items-center text-3xl"
        :class="stars <= form.rating ? 'text-warning' : 'text-muted'"
      >
        <span aria-hidden="true">{{ glyph(stars) }}</span>
        <input
          v-model="form.rating"
          type="radio"
          name="rating"
          required
          :value="stars"
          :aria-label="$t('reviews.stars', stars)"
          class="absolute size-full cursor-pointer appearance-none rounded-md"
        />
      </label>
    </div>
    <template v-if="form.rating > 0">
      <label class="block text-sm font-medium">
        {{ $t('reviews.form.text') }}
        <textarea v-model="form.text" maxlength="5000" rows="4" class="plain-input mt-1" />
      </label>
      <label class="block text-sm font-medium">
        {{ $t('reviews.form.name') }}
        <input v-model="form.authorName" maxlength="60" autocomplete="given-name" class="plain-input mt-1" />
      </label>
      <p class="text-sm text-muted">{{ $t('reviews.form.public') }}</p>
      <ActionErrors :errors="userErrors" :fault="fault" domain="orders" />
      <PlainButton type="submit" size="lg" :loading="pending">{{ $t('reviews.form.submit') }}</PlainButton>
    </template>
  </form>
</template>
