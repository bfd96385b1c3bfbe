<script setup lang="ts">
import { ref } from 'vue'
import { useAction } from '@/graphql/useAction'
import { useSession } from '@/account/useSession'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import FormDialog from '../parts/dialogs/FormDialog.vue'
import SectionHead from '../parts/layout/SectionHead.vue'
import TagList from '../parts/values/TagList.vue'
import TagsField from '../parts/forms/TagsField.vue'
import { TagOrdersMutation } from './bulk/documents'

const props = defineProps<{ id: string; tags: readonly string[] }>()
const emit = defineEmits<{ tried: [] }>()
const { can } = useSession()
const action = useAction(TagOrdersMutation)
const edit = ref<{ before: string[]; after: string[] } | null>(null)

// The server ignores case and accents, so removing "vip" would also remove a new "VIP".
const without = (tags: string[], others: string[]) =>
  tags.filter((tag) =>
    others.every((other) => other.trim().localeCompare(tag.trim(), 'en', { sensitivity: 'base' }) !== 0),
  )

function save() {
  const { before = [], after = [] } = edit.value ?? {}
  return action.run({ orderIds: [props.id], add: without(after, before), remove: without(before, after) })
}
</script>

<template>
  <section v-if="tags.length > 0 || can('ORDERS_WRITE')">
    <SectionHead :title="$t('console.tags.label')">
      <SecondaryButton v-if="can('ORDERS_WRITE')" size="sm" @click="edit = { before: [...tags], after: [...tags] }">
        {{ $t('consoleOrders.tags.edit') }}
      </SecondaryButton>
    </SectionHead>
    <TagList :tags="tags" />
    <FormDialog
      v-if="edit"
      :title="$t('consoleOrders.tags.edit')"
      :text="$t('consoleOrders.tags.text')"
      :confirm="$t('console.save')"
      :action="action"
      :submit="save"
      @tried="emit('tried')"
      @close="edit = null"
    >
      <TagsField v-model="edit.after" />
    </FormDialog>
  </section>
</template>
