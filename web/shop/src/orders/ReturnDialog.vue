<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import type { AfterSale } from './afterSale'
import { RequestReturnMutation } from './returnDocuments'
import { isFinal } from './downloads'
import { lineName } from './lineName'
import ReturnChoice from './ReturnChoice.vue'

const props = defineProps<{
  order: Pick<AfterSale, 'id' | 'items' | 'downloadConsentAt' | 'balanceDue' | 'downloads'>
  token?: string
}>()
const emit = defineEmits<{ tried: [] }>()
const open = defineModel<boolean>('open', { required: true })
const { t } = useI18n()
const toast = useToast()
const { run, pending, userErrors, fault } = useAction(RequestReturnMutation)

/** Only the withdrawal form opens a return with the reason WITHDRAWAL. */
const REASONS = ['CHANGED_MIND', 'WRONG_SIZE', 'DAMAGED', 'WRONG_ITEM', 'NOT_AS_DESCRIBED', 'OTHER'] as const
/** The reasons for which a final sale can be returned. */
const FAULTS: readonly string[] = ['DAMAGED', 'WRONG_ITEM', 'NOT_AS_DESCRIBED']
const MAX_COMMENT_LENGTH = 1_000

// Fixed while the dialog is open, so that a retry after a lost response repeats the same request.
const all = props.order.items
const items = all.filter((item) => item.returnableQuantity > 0 && !isFinal(props.order, item))
const choices = reactive(items.map((item) => ({ item, quantity: items.length === 1 ? 1 : 0, exchangeFor: '' })))
const ticked = computed(() => choices.filter(({ quantity }) => quantity > 0))
const reason = ref<(typeof REASONS)[number]>()
const comment = ref('')
const reasons = computed(() => REASONS.map((value) => ({ value, label: t(`orders.returns.reasons.${value}`) })))
const firstField = items[0]?.id ?? ''

function rules() {
  const errors = ticked.value.length === 0 ? [{ name: firstField, message: t('orders.returns.noItems') }] : []
  const excluded = ticked.value.find(({ item }) => item.finalSale && !FAULTS.includes(reason.value ?? ''))?.item
  if (!reason.value) errors.push({ name: 'reason', message: t('orders.returns.noReason') })
  else if (excluded) errors.push({ name: 'reason', message: t('orders.returns.excluded', { name: excluded.name }) })
  return errors
}

async function request() {
  const payload = await run({
    orderId: props.order.id,
    items: ticked.value.map(({ item, quantity }) => ({ itemId: item.id, quantity })),
    exchanges: ticked.value.flatMap((it) => (it.exchangeFor ? { itemId: it.item.id, productId: it.exchangeFor } : [])),
    reason: reason.value as (typeof REASONS)[number],
    comment: comment.value.trim() || null,
    token: props.token,
  })
  // A refusal may mean that the page is outdated.
  emit('tried')
  if (!payload) return
  toast.add({ title: t('orders.returns.done'), icon: 'i-lucide-check' })
  open.value = false
}
</script>

<template>
  <UModal v-model:open="open" :title="$t('orders.returns.open')" :description="$t('orders.returns.text')">
    <template #body>
      <FieldForm
        :state="{ reason: reason ?? '', [firstField]: `${ticked.length}` }"
        domain="orders"
        :rules="rules"
        @submit="request"
      >
        <div class="divide-y divide-default border-y border-default">
          <ReturnChoice
            v-for="choice in choices"
            :key="choice.item.id"
            v-model:quantity="choice.quantity"
            v-model:exchange-for="choice.exchangeFor"
            :item="choice.item"
            :name="lineName(choice.item, all, items)"
          />
        </div>
        <UFormField name="reason">
          <URadioGroup v-model="reason" :legend="$t('orders.returns.reason')" :items="reasons" size="lg" />
        </UFormField>
        <UFormField name="comment" :label="$t('orders.returns.comment')" :hint="$t('ui.optional')">
          <UTextarea v-model="comment" :rows="3" :maxlength="MAX_COMMENT_LENGTH" class="w-full" />
        </UFormField>
        <ActionErrors :errors="userErrors" :fault="fault" domain="orders" />
        <div class="flex flex-wrap justify-end gap-3">
          <UButton color="neutral" variant="outline" size="lg" @click="open = false">
            {{ $t('orders.address.keep') }}
          </UButton>
          <UButton type="submit" size="lg" :loading="pending">{{ $t('orders.returns.confirm') }}</UButton>
        </div>
      </FieldForm>
    </template>
  </UModal>
</template>
