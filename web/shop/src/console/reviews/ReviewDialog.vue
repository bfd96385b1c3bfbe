<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import { RejectReviewMutation, ReplyToReviewMutation } from './documents'

/** Asks for the reason of a rejection, or for a reply. */
const props = defineProps<{ review: { id: string; reply: string | null }; action: 'reject' | 'reply' }>()
const [reject, reply] = [useAction(RejectReviewMutation), useAction(ReplyToReviewMutation)]
const rejects = props.action === 'reject'
const text = ref(rejects ? '' : (props.review.reply ?? ''))

function save() {
  const { id } = props.review
  return rejects ? reject.run({ id, reason: text.value }) : reply.run({ id, reply: text.value })
}
</script>

<template>
  <FormDialog
    :title="$t(`consoleReviews.${action}.title`)"
    :text="$t(`consoleReviews.${action}.text`)"
    :confirm="$t(`consoleReviews.${action}.confirm`)"
    :action="rejects ? reject : reply"
    :submit="save"
    :destructive="rejects"
    :disabled="rejects && !text.trim()"
  >
    <UFormField :label="$t(`consoleReviews.${action}.label`)">
      <UTextarea v-model="text" :rows="4" :maxlength="rejects ? 500 : 2000" class="w-full" />
    </UFormField>
  </FormDialog>
</template>
