<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAction } from '@/graphql/useAction'
import TextField from '@/ui/TextField.vue'
import ActionDialog from '../parts/dialogs/ActionDialog.vue'
import { CreateLocationMutation, UpdateLocationMutation } from './documents'
import { useLocations } from './useLocations'
import type { Location } from './useLocations'

/** Edits a location, or adds one. */
const props = defineProps<{ location?: Location }>()
const emit = defineEmits<{ close: [] }>()
const { t } = useI18n()
const { retry } = useLocations()
const [create, update] = [useAction(CreateLocationMutation), useAction(UpdateLocationMutation)]
const { pending, userErrors, fault } = props.location ? update : create
const [name, sellsOnline] = [ref(props.location?.name ?? ''), ref(props.location?.sellsOnline ?? true)]
const errors = computed(() =>
  userErrors.value.map((error) =>
    error.code === 'INSUFFICIENT_STOCK' ? { ...error, code: '', message: t('consoleStock.locations.needed') } : error,
  ),
)

async function save() {
  const fields = { name: name.value.trim(), sellsOnline: sellsOnline.value }
  if (!(await (props.location ? update.run({ id: props.location.id, ...fields }) : create.run(fields)))) return
  await retry()
  emit('close')
}
</script>

<template>
  <ActionDialog
    open
    :title="$t(location ? 'consoleStock.locations.edit' : 'consoleStock.locations.add')"
    :text="$t('consoleStock.locations.text')"
    :confirm="$t('console.save')"
    :disabled="!name.trim()"
    :pending="pending"
    :errors="errors"
    :fault="fault"
    @update:open="emit('close')"
    @confirm="save"
  >
    <TextField v-model="name" name="name" :label="$t('consoleStock.locations.name')" maxlength="100" />
    <UCheckbox
      v-model="sellsOnline"
      :disabled="location?.isDefault"
      :label="$t('consoleStock.locations.online')"
      :description="
        $t(location?.isDefault ? 'consoleStock.locations.defaultHelp' : 'consoleStock.locations.onlineHelp')
      "
    />
  </ActionDialog>
</template>
