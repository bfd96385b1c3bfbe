<script setup lang="ts">
import { useSessionStorage } from '@vueuse/core'
import { computed, ref, useId, useTemplateRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import ActionErrors from '@/ui/ActionErrors.vue'
import { useFaultText } from '@/ui/useErrorText'
import UnpaidOrderLink from './UnpaidOrderLink.vue'
import { problemOf, useDiscountCodes } from './useDiscountCodes'
import type { CartCode } from './useDiscountCodes'

/** The discount code field, and the cart's codes with their status. */
const props = defineProps<{ cartId: string; codes: readonly CartCode[]; disabled?: boolean }>()

const MAX_CODE_CHARS = 64

const { t } = useI18n()
const faultText = useFaultText()
const { apply, remove, applying, removal, problemText } = useDiscountCodes(() => props.cartId)
const id = useId()
const list = useTemplateRef('list')
const typed = useSessionStorage('prost.checkout.code', '', { writeDefaults: false, listenToStorageChanges: false })
const refusal = ref('')
const announcement = ref('')
const heldBy = computed(() => applying.payload.value?.refusal?.unpaidOrderId)
watch(typed, () => (refusal.value = ''))

function refusalText() {
  const [error] = applying.userErrors.value
  if (error) return problemText(problemOf(error, applying.payload.value?.refusal))
  return applying.fault.value ? faultText(applying.fault.value) : t('ui.fault.text')
}

async function submit() {
  const code = typed.value.trim()
  if (applying.pending.value || props.disabled) return
  refusal.value = code ? '' : t('checkout.codes.empty')
  if (!code) return
  if (await apply(code)) {
    typed.value = ''
    announcement.value = t('checkout.codes.added', { code })
  } else refusal.value = refusalText()
}

async function drop(code: string) {
  if (!(await remove(code))) return
  announcement.value = t('checkout.codes.removed', { code })
  // The pressed button disappears. Focusing the input instead would open a phone's keyboard.
  list.value?.focus()
}

function toneOf({ applied, blocksCheckout }: CartCode) {
  if (applied) return 'text-muted'
  return blocksCheckout ? 'text-error' : 'text-warning'
}
</script>

<template>
  <div>
    <form novalidate @submit.prevent="submit">
      <label :for="id" class="text-sm font-medium">{{ $t('checkout.codes.label') }}</label>
      <div class="mt-1 flex gap-2">
        <UInput
          :id="id"
          v-model="typed"
          name="discountCode"
          size="lg"
          class="min-w-0 flex-1"
          :maxlength="MAX_CODE_CHARS"
          autocomplete="off"
          autocapitalize="characters"
          spellcheck="false"
          :disabled="disabled"
          :aria-invalid="refusal !== ''"
          :aria-describedby="refusal ? `${id}-error` : undefined"
        />
        <UButton type="submit" color="neutral" variant="outline" size="lg" :disabled="disabled" :aria-busy="applying.pending.value">
          {{ $t('checkout.codes.apply') }}
        </UButton>
      </div>
      <p v-if="refusal" :id="`${id}-error`" role="alert" class="mt-2 text-sm text-error">{{ refusal }}</p>
      <UnpaidOrderLink v-if="refusal && heldBy" :id="heldBy" />
    </form>
    <div ref="list" tabindex="-1" class="outline-none">
      <ul v-if="codes.length > 0" :aria-label="$t('checkout.codes.list')" class="mt-3 space-y-2">
        <li v-for="entry in codes" :key="entry.code" class="flex items-start justify-between gap-3 text-sm">
          <p class="min-w-0 [overflow-wrap:anywhere]">
            <span class="block font-medium text-highlighted">{{ entry.code }}</span>
            <span class="block" :class="toneOf(entry)">
              {{ entry.applied ? $t('checkout.codes.applied') : problemText(entry) }}
              <template v-if="entry.blocksCheckout">{{ $t('checkout.codes.blocks') }}</template>
            </span>
            <UnpaidOrderLink v-if="entry.unpaidOrderId" :id="entry.unpaidOrderId" />
          </p>
          <UButton
            color="neutral"
            variant="ghost"
            class="shrink-0"
            :disabled="disabled"
            :aria-label="$t('checkout.codes.remove', { code: entry.code })"
            @click="drop(entry.code)"
          >
            {{ $t('cart.remove') }}
          </UButton>
        </li>
      </ul>
    </div>
    <ActionErrors :errors="removal.userErrors.value" :fault="removal.fault.value" domain="checkout" class="mt-3" />
    <p aria-live="polite" class="sr-only">{{ announcement }}</p>
  </div>
</template>
