<script setup lang="ts">
import { computed, ref } from 'vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import ExperimentPanel from './ExperimentPanel.vue'
import { EXPERIMENTS } from './experiments'
import SamplesPanel from './samples/SamplesPanel.vue'
import { useDemo } from './useDemo'

const { demo, error, fetching, retry } = useDemo()
const admin = computed(() => demo.value?.logins.find(({ role }) => role === 'ADMIN'))

/** Only one experiment runs at a time, so that its effects are clear. */
const isBusy = ref(false)
</script>

<template>
  <div class="page pt-10 md:pt-14">
    <h1 class="text-title font-semibold text-highlighted">{{ $t('demo.title') }}</h1>
    <p class="mt-3 max-w-prose text-lg text-muted">{{ $t('demo.lead') }}</p>
    <div v-if="admin" class="mt-10 border-b border-default">
      <ExperimentPanel
        v-for="name in EXPERIMENTS"
        :key="name"
        :name="name"
        :admin="admin"
        :busy="isBusy"
        @running="isBusy = $event"
      />
      <SamplesPanel :admin="admin" :busy="isBusy" @running="isBusy = $event" />
    </div>
    <div v-else-if="fetching" class="mt-10 space-y-6" aria-hidden="true">
      <USkeleton v-for="index in 3" :key="index" class="h-28 w-full" />
    </div>
    <FaultNotice v-else-if="error" class="mt-10" :fault="error" @retry="retry" />
    <p v-else class="mt-10 max-w-prose">{{ $t('demo.none') }}</p>
  </div>
</template>
