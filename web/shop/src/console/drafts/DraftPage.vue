<script setup lang="ts">
import { RouterLink, useRouter } from 'vue-router'
import FaultNotice from '@/ui/FaultNotice.vue'
import PageHead from '../parts/layout/PageHead.vue'
import DeleteDraft from './DeleteDraft.vue'
import DraftEditor from './DraftEditor.vue'
import { statusOf } from './draftForm'
import DraftStatusTag from './DraftStatusTag.vue'
import { useDraft } from './useDrafts'

const props = defineProps<{ id: string }>()
const router = useRouter()
const { draft, error, fetching, refresh } = useDraft(() => props.id)
</script>

<template>
  <PageHead
    :title="draft ? $t('consoleDrafts.draftFor', { name: draft.shippingAddress.fullName }) : $t('consoleDrafts.draft')"
    :up="{ to: { name: 'console-drafts' }, text: $t('consoleDrafts.title') }"
  >
    <template v-if="draft" #beside><DraftStatusTag :draft="draft" /></template>
  </PageHead>
  <template v-if="draft">
    <p v-if="draft.orderId" class="mb-6 max-w-prose border-l-2 border-accented py-1 pl-4 text-sm">
      {{ $t(`consoleDrafts.notices.${statusOf(draft)}`) }}
      <RouterLink
        :to="{ name: 'console-order', params: { id: draft.orderId } }"
        class="font-medium text-primary underline"
      >
        {{ $t('consoleDrafts.viewOrder', { number: draft.orderNumber }) }}
      </RouterLink>
    </p>
    <DeleteDraft
      v-if="statusOf(draft) === 'completed'"
      :id="draft.id"
      @deleted="router.replace({ name: 'console-drafts' })"
    />
    <DraftEditor v-else :key="draft.id" :draft="draft" />
  </template>
  <FaultNotice v-else-if="error" :fault="error" @retry="refresh" />
  <USkeleton v-else-if="fetching" class="h-64 w-full" />
  <p v-else class="border-t border-default py-10 text-muted">{{ $t('console.errors.DRAFT_ORDER_NOT_FOUND') }}</p>
</template>
