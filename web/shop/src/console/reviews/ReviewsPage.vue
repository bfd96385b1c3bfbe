<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { RouterLink } from 'vue-router'
import { useSession } from '@/account/useSession'
import { useAction } from '@/graphql/useAction'
import { ReviewEntry } from '@/reviews/parts'
import { useShop } from '@/shop/useShop'
import ActionErrors from '@/ui/ActionErrors.vue'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import FilterTabs from '../parts/lists/FilterTabs.vue'
import ListPage from '../parts/lists/ListPage.vue'
import { useFilters } from '../parts/lists/useFilters'
import { useList } from '../parts/lists/useList'
import { PublishReviewMutation, ReviewsQuery } from './documents'
import ReviewDialog from './ReviewDialog.vue'

const EVERY_MS = 15_000
const STATUSES = ['PENDING', 'PUBLISHED', 'REJECTED'] as const

const { can } = useSession()
const { shop } = useShop()
const { filters, paging, tabsOf } = useFilters('status')
const status = computed(() => STATUSES.find((value) => value === filters.value.status) ?? 'PENDING')
const variables = () => ({ status: status.value, after: paging.after })
const list = useList(usePolledQuery({ query: ReviewsQuery, variables }, EVERY_MS), (data) => data.reviews)
const { run: publish, pending, userErrors, fault } = useAction(PublishReviewMutation)
const dialog = shallowRef<InstanceType<typeof ReviewDialog>['$props']>()

function finish() {
  dialog.value = undefined
  void list.refresh()
}

async function publishPage() {
  for (const { id } of list.rows) if (!(await publish({ id }))) break
  finish()
}
</script>

<template>
  <ListPage
    :title="$t('consoleReviews.title')"
    :text="$t(shop.reviews.enabled ? 'consoleReviews.lead' : 'consoleReviews.off')"
    :list="list"
    :paging="paging"
    :empty="$t('consoleReviews.none')"
  >
    <template #buttons>
      <SecondaryButton v-if="can('SETTINGS_READ')" to="/console/settings/reviews">
        {{ $t('consoleReviews.settings.open') }}
      </SecondaryButton>
    </template>
    <template #above>
      <FilterTabs
        :tabs="tabsOf('status', STATUSES, (value) => $t(`consoleReviews.status.${value}`))"
        :current="status"
        :label="$t('consoleReviews.title')"
      />
      <ActionErrors :errors="userErrors" :fault="fault" domain="console" class="mt-4" />
    </template>
    <ul class="max-w-3xl divide-y divide-default">
      <li v-for="review in list.rows" :key="review.id" class="space-y-3 py-5">
        <h2 v-if="review.group" class="font-semibold wrap-anywhere text-highlighted hover:underline">
          <RouterLink :to="`/products/${review.group.slug}`">{{ review.group.name }}</RouterLink>
        </h2>
        <ReviewEntry :review="review" />
        <div class="flex flex-wrap gap-2">
          <template v-if="can('CATALOGUE_WRITE')">
            <UButton v-if="review.status !== 'PUBLISHED'" @click="publish({ id: review.id }).then(finish)">
              {{ $t('consoleReviews.publish') }}
            </UButton>
            <SecondaryButton @click="dialog = { review, action: 'reply' }">
              {{ $t('consoleReviews.reply.title') }}
            </SecondaryButton>
            <SecondaryButton v-if="review.status !== 'REJECTED'" @click="dialog = { review, action: 'reject' }">
              {{ $t('consoleReviews.reject.title') }}
            </SecondaryButton>
          </template>
          <QuietButton v-if="review.orderId && can('ORDERS_READ')" :to="`/console/orders/${review.orderId}`">
            {{ $t('consoleReviews.order') }}
          </QuietButton>
        </div>
      </li>
    </ul>
    <SecondaryButton
      v-if="status === 'PENDING' && list.rows.length > 1 && can('CATALOGUE_WRITE')"
      :loading="pending"
      @click="publishPage"
    >
      {{ $t('consoleReviews.publishPage') }}
    </SecondaryButton>
  </ListPage>
  <ReviewDialog v-if="dialog" v-bind="dialog" @close="finish" />
</template>
