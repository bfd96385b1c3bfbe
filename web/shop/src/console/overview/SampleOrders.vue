<script setup lang="ts">
import { useClientHandle } from '@urql/vue'
import { ref } from 'vue'
import { ExperimentFailure } from '@/demo/actors'
import { placeSampleOrders } from '@/demo/samples/orders'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'

/** Offers to fill the demo's console with orders. */
defineProps<{ offered: boolean }>()
const emit = defineEmits<{ added: [] }>()
const { client } = useClientHandle()
const pending = ref(false)
const failure = ref('')

async function add() {
  pending.value = true
  failure.value = ''
  try {
    await placeSampleOrders(client)
  } catch (error) {
    if (!(error instanceof ExperimentFailure)) throw error
    failure.value = error.code || error.key
  } finally {
    pending.value = false
    emit('added')
  }
}
</script>

<template>
  <div
    v-if="offered || pending || failure"
    class="flex flex-wrap items-center justify-between gap-3 rounded-md border border-default p-4 text-sm"
  >
    <p v-if="failure" role="alert" class="text-error">{{ $t('consoleOverview.samples.failed', { code: failure }) }}</p>
    <p v-else class="text-muted">{{ $t('consoleOverview.samples.text') }}</p>
    <SecondaryButton :loading="pending" @click="add">
      {{ $t('consoleOverview.samples.add') }}
    </SecondaryButton>
  </div>
</template>
