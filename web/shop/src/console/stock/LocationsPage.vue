<script setup lang="ts">
import { shallowRef } from 'vue'
import { RouterLink } from 'vue-router'
import { useSession } from '@/account/useSession'
import { useAction } from '@/graphql/useAction'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import IconButton from '../parts/lists/IconButton.vue'
import ListPage from '../parts/lists/ListPage.vue'
import { DeleteLocationMutation } from './documents'
import LocationDialog from './LocationDialog.vue'
import { useLocations } from './useLocations'
import type { Location } from './useLocations'

const { can } = useSession()
const { locations, error, fetching, refresh } = useLocations()
const deletion = useAction(DeleteLocationMutation)
const editing = shallowRef<{ location?: Location } | null>(null)
const deleting = shallowRef<Location | null>(null)

function closeDeletion() {
  deleting.value = null
  return refresh()
}
</script>

<template>
  <ListPage
    :title="$t('consoleStock.locations.title')"
    :text="$t('consoleStock.locations.text')"
    :up="{ to: { name: 'console-stock' }, text: $t('consoleStock.title') }"
    :list="{ rows: locations, error, fetching, refresh }"
  >
    <template #buttons>
      <UButton v-if="can('CATALOGUE_WRITE')" icon="i-lucide-plus" @click="editing = {}">
        {{ $t('consoleStock.locations.add') }}
      </UButton>
    </template>
    <ul class="max-w-3xl divide-y divide-(--ui-border-muted) border-y border-default text-sm">
      <li v-for="location in locations" :key="location.id" class="flex items-center gap-1 py-2.5">
        <div class="min-w-0 flex-1 wrap-anywhere">
          <RouterLink
            :to="{ name: 'console-stock', query: { location: location.id } }"
            class="font-medium text-highlighted hover:underline"
          >
            {{ location.name }}
          </RouterLink>
          <p class="text-muted">
            {{
              $t(
                `consoleStock.locations.${location.isDefault ? 'default' : location.sellsOnline ? 'online' : 'offline'}`,
              )
            }}
          </p>
        </div>
        <template v-if="can('CATALOGUE_WRITE')">
          <IconButton
            icon="i-lucide-pencil"
            :label="$t('consoleStock.locations.editOne', { name: location.name })"
            @click="editing = { location }"
          />
          <IconButton
            icon="i-lucide-trash-2"
            :disabled="location.isDefault"
            :label="$t('consoleStock.locations.deleteOne', { name: location.name })"
            @click="deleting = location"
          />
        </template>
      </li>
    </ul>
  </ListPage>
  <LocationDialog v-if="editing" v-bind="editing" @close="editing = null" />
  <FormDialog
    v-if="deleting"
    destructive
    :title="$t('consoleStock.locations.deleteOne', { name: deleting.name })"
    :text="$t('consoleStock.locations.deleteText')"
    :confirm="$t('consoleStock.locations.delete')"
    :action="deletion"
    :submit="() => deleting && deletion.run({ id: deleting.id })"
    @close="closeDeletion"
  />
</template>
