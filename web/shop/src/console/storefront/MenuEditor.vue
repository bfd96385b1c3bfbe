<script setup lang="ts">
import { ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { onBeforeRouteUpdate } from 'vue-router'
import ActionErrors from '@/ui/ActionErrors.vue'
import FaultNotice from '@/ui/FaultNotice.vue'
import FieldForm from '@/ui/FieldForm.vue'
import LoadingLines from '../parts/layout/LoadingLines.vue'
import SaveBar from '../parts/forms/SaveBar.vue'
import { useLeaveWarning } from '../parts/forms/useLeaveWarning'
import ConflictChoice from './ConflictChoice.vue'
import { invalidLinkFields } from './links'
import MenuEntries from './MenuEntries.vue'
import { errorKeyOf } from './nestedForm'
import { useMenuEditor, withPaths } from './useMenuEditor'

/** Give it a new key when the handle changes. */
const props = defineProps<{ handle: string }>()
const { t } = useI18n()
const { items, head, state, errors, readFault, fault, pending, isDirty, isConflict, load, refresh, save } =
  useMenuEditor(props.handle)
const openId = ref('')

/** Shows an invalid field, so that the form can focus it. */
function reveal(field: readonly string[]) {
  openId.value =
    withPaths(items.value).find(({ path }) => path === field.slice(0, -1).join('.'))?.entry.id ?? openId.value
}

function rules() {
  const names = withPaths(items.value).flatMap(({ entry, path }) => invalidLinkFields(entry, path))
  reveal(names[0]?.split('.') ?? [])
  return names.map((name) => ({ name, message: t(errorKeyOf(name)) }))
}

async function overwrite() {
  if (await refresh()) await save()
}

watch(errors, ({ atFields }) => reveal(atFields[0]?.field ?? []))
const mayLeave = useLeaveWarning(() => isDirty.value)
onBeforeRouteUpdate((to, from) => to.query.menu === from.query.menu || mayLeave())
</script>

<template>
  <FieldForm
    v-if="head"
    :state="state"
    domain="consoleStorefront"
    :errors="errors.atFields"
    :rules="rules"
    class="**:scroll-mb-24"
    @submit="save"
  >
    <p class="text-sm text-muted">
      {{ $t(head.automatic ? 'consoleStorefront.menus.automatic' : 'consoleStorefront.menus.custom') }}
    </p>
    <MenuEntries
      v-model="items"
      v-model:open-id="openId"
      path="items"
      :label="$t(`consoleStorefront.menus.${handle}`)"
    />
    <div class="space-y-3 border-t border-default bg-default py-3" :class="{ 'sticky bottom-0 z-10': isDirty }">
      <ActionErrors domain="console" :errors="errors.general" :fault="fault ?? readFault" />
      <ConflictChoice v-if="isConflict" @keep="overwrite" @load="load" />
      <SaveBar
        :change-count="Number(isDirty)"
        :unsaved-text="$t('consoleStorefront.status.unsaved')"
        :pending="pending"
        @discard="load"
      />
    </div>
  </FieldForm>
  <FaultNotice v-else-if="readFault" :fault="readFault" @retry="load" />
  <LoadingLines v-else :count="6" />
</template>
