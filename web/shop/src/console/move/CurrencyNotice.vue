<script setup lang="ts">
import { useSession } from '@/account/useSession'
import { useAction } from '@/graphql/useAction'
import { useShop } from '@/shop/useShop'
import ActionErrors from '@/ui/ActionErrors.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { SetCurrencyMutation } from './documents'

/** Warns that the old shop has another currency, and offers it to a shop that is not live yet. */
const props = defineProps<{ currency: string; disabled: boolean }>()
const emit = defineEmits<{ changed: [] }>()
const { can } = useSession()
const { shop, refresh } = useShop()
const { run, pending, userErrors, fault } = useAction(SetCurrencyMutation)

async function adopt() {
  if (!(await run({ currency: props.currency }))) return
  emit('changed')
  await refresh()
}
</script>

<template>
  <div class="space-y-2 border-l-2 border-warning py-1 pl-4 text-sm">
    <p role="alert">{{ $t('consoleMove.currency.text', { old: currency, own: shop.currency }) }}</p>
    <SecondaryButton v-if="!shop.live && can('SETTINGS_WRITE')" :disabled="disabled || pending" @click="adopt">
      {{ $t('consoleMove.currency.action', { old: currency }) }}
    </SecondaryButton>
    <ActionErrors :errors="userErrors" :fault="fault" domain="console" />
  </div>
</template>
