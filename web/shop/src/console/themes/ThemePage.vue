<script setup lang="ts">
import { useQuery } from '@urql/vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import PageHead from '../parts/layout/PageHead.vue'
import { ThemeQuery } from './documents'
import ThemeEditor from './ThemeEditor.vue'

const { data, error, executeQuery } = useQuery({ query: ThemeQuery, requestPolicy: 'network-only' })
</script>

<template>
  <PageHead :title="$t('consoleThemes.title')" :text="$t('consoleThemes.lead')" />
  <ThemeEditor v-if="data" :shop="data.shop" />
  <FaultNotice v-else-if="error" :fault="error" @retry="executeQuery()" />
  <LoadingLines v-else :count="8" />
</template>
