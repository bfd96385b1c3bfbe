<script setup lang="ts">
import { useLocalStorage } from '@vueuse/core'
import { computed } from 'vue'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import ProblemList from '../status/ProblemList.vue'
import { useProblems } from '../status/useStatus'

/** The shop's problems; empty while all is well. */
const { problems, urgentCount, error } = useProblems()

// Advice may not apply, e.g. if the database's host makes the backups. The status page still lists it.
const hiddenKinds = useLocalStorage<string[]>('prost.hiddenAdvice', [], { writeDefaults: false })
const shown = computed(
  () => problems.value?.filter(({ kind, urgent }) => urgent || !hiddenKinds.value.includes(kind)) ?? [],
)

function hideAdvice() {
  hiddenKinds.value.push(...shown.value.map(({ kind }) => kind))
}
</script>

<template>
  <div aria-live="polite">
    <p v-if="error" class="mb-6 text-sm text-warning">{{ $t('consoleStatus.unknown') }}</p>
    <section v-if="shown.length > 0" class="mb-10">
      <SectionHead :title="$t(urgentCount > 0 ? 'consoleStatus.attention' : 'consoleStatus.recommended')">
        <p v-if="urgentCount > 0" class="text-sm text-muted">{{ $t('consoleStatus.clears') }}</p>
        <QuietButton v-else @click="hideAdvice()">{{ $t('consoleStatus.hide') }}</QuietButton>
      </SectionHead>
      <ProblemList :problems="shown" />
    </section>
  </div>
</template>
