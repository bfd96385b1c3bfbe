<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSession } from '@/account/useSession'
import { useAction } from '@/graphql/useAction'
import { useFormat } from '@/ui/useFormat'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import { usePolledQuery } from '../parts/data/usePolledQuery'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import ListPage from '../parts/lists/ListPage.vue'
import { useList } from '../parts/lists/useList'
import CopyId from '../parts/values/CopyId.vue'
import OutcomeTag from '../parts/values/OutcomeTag.vue'
import PermissionList from '../parts/access/PermissionList.vue'
import TimeText from '../parts/time/TimeText.vue'
import { useFilters } from '../parts/lists/useFilters'
import { statusOf } from './apiKeys'
import type { ApiKey } from './apiKeys'
import CreateApiKeyDialog from './CreateApiKeyDialog.vue'
import { ApiKeysQuery, RevokeApiKeyMutation } from './documents'

const EVERY_MS = 10_000
const PER_PAGE = 50
const LOOKS = {
  active: { icon: 'i-lucide-circle-check', tone: 'good' },
  expired: { icon: 'i-lucide-clock', tone: 'warning' },
  revoked: { icon: 'i-lucide-ban', tone: 'quiet' },
} as const

const { t } = useI18n()
const { dateTime } = useFormat()
const { can } = useSession()
const { paging } = useFilters()
const variables = () => ({ first: PER_PAGE, after: paging.after })
const list = useList(usePolledQuery({ query: ApiKeysQuery, variables }, EVERY_MS), (data) => data.apiKeys)

const mcpUrl = `${location.origin}/mcp`
const isCreating = ref(false)
const revoking = shallowRef<ApiKey | null>(null)
const revocation = useAction(RevokeApiKeyMutation)

const columns = computed(() => [
  { id: 'name', header: t('consoleApiKeys.name'), class: 'w-full' },
  { id: 'status', header: t('consoleApiKeys.status') },
  { id: 'used', header: t('consoleApiKeys.lastUsed'), class: 'max-sm:hidden' },
  { id: 'created', header: t('consoleApiKeys.created'), class: 'max-xl:hidden' },
  { id: 'expires', header: t('consoleApiKeys.expires'), class: 'max-md:hidden' },
  { id: 'actions', header: t('consoleApiKeys.actions'), hideHeader: true, hidden: !can('SYSTEM_WRITE') },
])
</script>

<template>
  <ListPage
    :title="$t('consoleApiKeys.title')"
    :text="$t('consoleApiKeys.lead')"
    :list="list"
    :paging="paging"
    :columns="columns"
    :empty="{ title: $t('consoleApiKeys.empty.title'), text: $t('consoleApiKeys.empty.text') }"
    keep-rows-on-error
  >
    <template #buttons>
      <UButton v-if="can('SYSTEM_WRITE')" icon="i-lucide-plus" @click="isCreating = true">
        {{ $t('consoleApiKeys.create.action') }}
      </UButton>
    </template>
    <template #name="{ row }">
      <div class="whitespace-normal [overflow-wrap:anywhere]">
        <p class="font-medium text-highlighted">{{ row.name }}</p>
        <code class="text-xs text-muted">{{ $t('consoleApiKeys.prefix', { prefix: row.prefix }) }}</code>
        <PermissionList :permissions="row.permissions" class="block text-xs text-muted" />
      </div>
    </template>
    <template #status="{ row }">
      <OutcomeTag v-bind="LOOKS[statusOf(row)]" :text="$t(`consoleApiKeys.statuses.${statusOf(row)}`)" />
    </template>
    <template #used="{ row }">
      <TimeText v-if="row.lastUsedAt" :at="row.lastUsedAt" class="text-muted" />
      <span v-else class="text-muted">{{ $t('consoleApiKeys.never') }}</span>
    </template>
    <template #created="{ row }"><TimeText :at="row.createdAt" class="text-muted" /></template>
    <template #expires="{ row }">
      <span class="text-muted">{{ row.expiresAt ? dateTime(row.expiresAt) : $t('consoleApiKeys.never') }}</span>
    </template>
    <template #actions="{ row }">
      <SecondaryButton
        v-if="statusOf(row) === 'active'"
        size="sm"
        :aria-label="$t('consoleApiKeys.revoke.actionOf', { name: row.name })"
        @click="revoking = row"
      >
        {{ $t('consoleApiKeys.revoke.action') }}
      </SecondaryButton>
    </template>
  </ListPage>
  <p class="mt-6 text-sm text-toned">
    {{ $t('consoleApiKeys.assistant.text') }}
    <CopyId :id="mcpUrl" :label="$t('consoleApiKeys.assistant.url')" whole />
  </p>
  <CreateApiKeyDialog v-if="isCreating" @created="list.refresh" @close="isCreating = false" />
  <FormDialog
    v-if="revoking"
    destructive
    :title="$t('consoleApiKeys.revoke.title', { name: revoking.name })"
    :text="$t('consoleApiKeys.revoke.text')"
    :confirm="$t('consoleApiKeys.revoke.confirm')"
    :success="$t('consoleApiKeys.revoke.done')"
    :action="revocation"
    :submit="() => revoking && revocation.run({ id: revoking.id })"
    @close="revoking = null"
  />
</template>
