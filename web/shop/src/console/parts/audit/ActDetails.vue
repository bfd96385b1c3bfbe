<script setup lang="ts">
import { computed } from 'vue'

/** The reason or the changes of an audit entry. A long list of changes starts folded. */
const props = defineProps<{ text: string }>()

const SHOWN = 5

const lines = computed(() => props.text.split('\n'))
</script>

<template>
  <div class="whitespace-normal">
    <p v-for="(line, at) in lines.slice(0, SHOWN)" :key="at">{{ line }}</p>
    <details v-if="lines.length > SHOWN">
      <summary class="cursor-pointer py-1 text-primary">
        {{ $t('consoleMessages.audit.more', { n: lines.length - SHOWN }) }}
      </summary>
      <p class="whitespace-pre-line">{{ lines.slice(SHOWN).join('\n') }}</p>
    </details>
  </div>
</template>
