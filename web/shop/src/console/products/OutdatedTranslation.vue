<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { OutdatedTranslationQuery } from './documents'

/** Says that a product has changed since it was translated. Give it a new key when the product changes. */
const props = defineProps<{ groupId: string; language: string }>()
const { data } = useQuery({
  query: OutdatedTranslationQuery,
  variables: { language: props.language, q: props.groupId },
  requestPolicy: 'network-only',
})
</script>

<template>
  <p
    v-if="data?.translations.edges[0]?.node.status === 'OUTDATED'"
    class="mb-6 border-l-2 border-warning py-1 pl-4 text-sm"
  >
    {{
      $t('consoleProducts.warnings.translations', {
        languages: new Intl.DisplayNames($i18n.locale, { type: 'language' }).of(language),
      })
    }}
  </p>
</template>
