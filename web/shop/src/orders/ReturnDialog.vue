<script setup lang="ts">
import { computed, reactive, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useToast } from '@nuxt/ui/composables/useToast'
import { useAction } from '@/graphql/useAction'
import ActionErrors from '@/ui/ActionErrors.vue'
import FieldForm from '@/ui/FieldForm.vue'
import SelectField from '@/ui/SelectField.vue'
import TextField from '@/ui/TextField.vue'
import { returnRequest } from './afterSale'
import type { AfterSale } from './afterSale'
import { RequestReturnMutation } from './returnDocuments'
import { isFinal } from './downloads'
import { contentsText, lineName } from './lineName'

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
const MAX_COMMENT_LENGTH = 1_000

// Fixed while the dialog is open, so that a retry after a lost response repeats the same request.
const all = props.order.items
const items = all.filter((item) => item.returnableQuantity > 0 && !isFinal(props.order, item))
const quantities = reactive<Record<string, string>>(
  Object.fromEntries(items.map(({ id }) => [id, items.length === 1 ? '1' : '0'])),
)
const reason = ref<string>(REASONS[0])
const comment = ref('')
const reasons = computed(() => REASONS.map((value) => ({ value, text: t(`orders.returns.reasons.${value}`) })))

const helpOf = ({ components, returnableQuantity }: (typeof items)[number]) =>
  [
    t('orders.returns.quantity', { max: returnableQuantity }),
    ...(components.length > 0 ? [t('catalog.product.eachContains', { name: contentsText(components) })] : []),
  ].join(' · ')

function rules() {
  const { items: wanted, invalid } = returnRequest(items, quantities)
  if (invalid.length === 0 && wanted.length === 0)
    return [{ name: items[0]?.id ?? '', message: t('orders.returns.noItems') }]
  return invalid.map(({ id, returnableQuantity }) => ({
    name: id,
    message: t('orders.returns.invalidQuantity', { max: returnableQuantity }),
  }))
}

async function request() {
  const payload = await run({
    orderId: props.order.id,
    items: returnRequest(items, quantities).items,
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
      <FieldForm :state="quantities" domain="orders" :rules="rules" @submit="request">
        <TextField
          v-for="item in items"
          :key="item.id"
          :model-value="quantities[item.id] ?? ''"
          :name="item.id"
          :label="lineName(item, all, items)"
          :help="helpOf(item)"
          inputmode="numeric"
          class="max-w-32"
          @update:model-value="quantities[item.id] = $event"
        />
        <SelectField v-model="reason" :label="$t('orders.returns.reason')" :options="reasons" large />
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
