<script setup lang="ts">
import FaultNotice from '@/ui/FaultNotice.vue'
import DetailList from '../parts/layout/DetailList.vue'
import PageHead from '../parts/layout/PageHead.vue'
import { useTimes } from '../parts/time/useTimes'
import AppActions from './AppActions.vue'
import AppCalls from './AppCalls.vue'
import AppHealth from './AppHealth.vue'
import AppNotices from './AppNotices.vue'
import { mayHide, useApp } from './useApps'

const props = defineProps<{ id: string }>()
const { full } = useTimes()
const { app, error, refresh } = useApp(() => props.id)
</script>

<template>
  <PageHead
    :title="app?.name ?? $t('consoleApps.app')"
    :up="{ to: { name: 'console-apps' }, text: $t('consoleApps.title') }"
  >
    <template #beside><AppHealth v-if="app" :app="app" class="text-sm" /></template>
    <AppActions v-if="app" :app="app" />
  </PageHead>
  <div v-if="app" class="space-y-8">
    <AppNotices :app="app" />
    <DetailList class="max-w-3xl">
      <dt>{{ $t('consoleApps.url') }}</dt>
      <dd class="wrap-anywhere">{{ app.url }}</dd>
      <dt>{{ $t('consoleApps.capabilities') }}</dt>
      <dd>{{ app.capabilities.map((name) => $t(`consoleApps.${name}.name`)).join(', ') }}</dd>
      <template v-if="app.capabilities.includes('CHECKOUT_RULES')">
        <dt>{{ $t('consoleApps.onFailure.name') }}</dt>
        <dd>{{ $t(`consoleApps.onFailure.${app.allowOnFailure ? 'allow' : 'refuse'}`) }}</dd>
      </template>
      <template v-if="mayHide(app)">
        <dt>{{ $t('consoleApps.hiding.name') }}</dt>
        <dd>{{ $t(`consoleApps.hiding.${app.allowOnFailure ? 'allow' : 'refuse'}`) }}</dd>
      </template>
      <template v-if="app.paymentMethod">
        <dt>{{ $t('consoleApps.paymentMethod') }}</dt>
        <dd class="wrap-anywhere">
          <code>{{ app.paymentMethod }}</code>
        </dd>
      </template>
      <dt>{{ $t('consoleApps.created') }}</dt>
      <dd>{{ full(app.createdAt) }}</dd>
    </DetailList>
    <AppCalls :calls="app.calls" />
  </div>
  <FaultNotice v-else-if="error" :fault="error" @retry="refresh" />
  <p v-else-if="app === null" class="border-t border-default py-10 text-muted">
    {{ $t('console.errors.APP_NOT_FOUND') }}
  </p>
  <USkeleton v-else class="h-64 w-full" />
</template>
