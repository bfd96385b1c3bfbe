<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useSession } from '@/account/useSession'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import IconButton from '../parts/lists/IconButton.vue'
import ListPage from '../parts/lists/ListPage.vue'
import { RemoveFieldMutation } from './documents'
import FieldDialog from './FieldDialog.vue'
import { useFieldDefinitions } from './useFieldDefinitions'
import type { FieldDefinition } from './useFieldDefinitions'

const { can } = useSession()
const { t } = useI18n()
const { definitions, error, fetching, refresh } = useFieldDefinitions()
const removal = useAction(RemoveFieldMutation)

const columns = computed(() => [
  { id: 'label', header: t('consoleFields.label'), class: 'w-full whitespace-normal' },
  { id: 'owner', header: t('consoleFields.owner') },
  { id: 'actions', header: t('consoleCustomerGroups.actions'), hideHeader: true },
])
/** Null for a new field. */
const editing = shallowRef<FieldDefinition | null>()
const removing = shallowRef<FieldDefinition>()
</script>

<template>
  <ListPage
    :title="$t('consoleFields.title')"
    :text="$t('consoleFields.lead')"
    :list="{ rows: definitions, error, fetching, refresh }"
    :columns="columns"
    :row-key="(field: FieldDefinition) => field.owner + field.key"
    :empty="{ title: $t('consoleFields.empty'), text: $t('consoleFields.examples') }"
  >
    <template #buttons>
      <UButton v-if="can('SETTINGS_WRITE')" icon="i-lucide-plus" @click="editing = null">
        {{ $t('consoleFields.add') }}
      </UButton>
    </template>
    <template #label="{ row }">
      <p class="font-medium wrap-anywhere text-highlighted">{{ row.label }}</p>
      <p class="wrap-anywhere text-muted">{{ $t(`consoleFields.types.${row.type}`) }} · {{ row.key }}</p>
    </template>
    <template #owner="{ row }">{{ $t(`consoleFields.owners.${row.owner}`) }}</template>
    <template #actions="{ row }">
      <div v-if="can('SETTINGS_WRITE')" class="flex">
        <IconButton
          icon="i-lucide-pencil"
          :label="$t('consoleFields.edit', { name: row.label })"
          @click="editing = row"
        />
        <IconButton
          icon="i-lucide-trash-2"
          :label="$t('consoleFields.remove', { name: row.label })"
          @click="removing = row"
        />
      </div>
    </template>
  </ListPage>
  <FieldDialog
    v-if="editing !== undefined"
    :field="editing"
    :all="definitions"
    @done="refresh"
    @close="editing = undefined"
  />
  <FormDialog
    v-if="removing"
    :title="$t('consoleFields.remove', { name: removing.label })"
    :text="$t('consoleFields.removeText')"
    :confirm="$t('consolePriceLists.delete.action')"
    destructive
    :action="removal"
    :submit="() => removing && removal.run({ owner: removing.owner, key: removing.key }).finally(() => void refresh())"
    @close="removing = undefined"
  />
</template>
