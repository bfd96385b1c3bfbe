<script setup lang="ts">
import { computed, ref } from 'vue'
import { useFormat } from '@/ui/useFormat'
import ActionDialog from '../parts/dialogs/ActionDialog.vue'
import { isShort } from './draftForm'
import type { Draft } from './draftForm'
import { useHasPaymentPage } from './useDrafts'

/** Asks how a draft is paid. It was just saved, so its total and stock are current. The slot holds the errors. */
const props = defineProps<{ draft: Draft; pending: boolean; sendsEmail: boolean }>()
const emit = defineEmits<{ confirm: [paymentMethod: string]; close: [] }>()
const { money } = useFormat()
const hasPaymentPage = useHasPaymentPage()

const methods = computed(() => [...(hasPaymentPage.value ? ['hosted'] : []), 'bank_transfer', 'paid'])
const method = ref('')
const short = computed(() => props.draft.items.filter(isShort))
</script>

<template>
  <ActionDialog
    open
    :title="$t('consoleDrafts.complete.title', { total: money(draft.total) })"
    :text="$t('consoleDrafts.complete.text', { name: draft.shippingAddress.fullName, email: draft.email })"
    :confirm="$t(method === 'hosted' && sendsEmail ? 'consoleDrafts.complete.send' : 'consoleDrafts.create')"
    :disabled="!method || short.length > 0"
    :pending="pending"
    :errors="[]"
    @update:open="emit('close')"
    @confirm="emit('confirm', method)"
  >
    <div v-if="short.length > 0" role="alert" class="space-y-2 text-sm text-error">
      <p v-for="(item, at) in short" :key="at">{{ item.name }}: {{ $t('consoleDrafts.short', { n: item.product?.stockQuantity }) }}</p>
    </div>
    <fieldset v-else class="space-y-2 text-sm">
      <legend class="sr-only">{{ $t('consoleDrafts.complete.payment') }}</legend>
      <label v-for="value in methods" :key="value" class="flex cursor-pointer gap-3 rounded-md border border-accented p-3 has-checked:border-primary">
        <input v-model="method" type="radio" name="paymentMethod" :value="value" class="mt-0.5 size-4 shrink-0 accent-primary" />
        <span>
          <span class="block font-medium text-highlighted">{{ $t(`consoleDrafts.complete.${value}.name`) }}</span>
          <span class="block text-muted">{{ $t(`consoleDrafts.complete.${value}.text`) }}</span>
        </span>
      </label>
      <p v-if="!sendsEmail && method !== 'paid'" class="text-warning">{{ $t('consoleDrafts.complete.noEmail') }}</p>
    </fieldset>
    <slot />
  </ActionDialog>
</template>
