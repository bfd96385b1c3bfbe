<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import TextField from '@/ui/TextField.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import SortableList from '../parts/lists/SortableList.vue'
import { focusFieldsOf, newId } from './nestedForm'
import type { SectionForm } from './sectionForm'

defineProps<{ path: string }>()
const questions = defineModel<SectionForm['questions']>({ required: true })
const { t } = useI18n()

const MAX_QUESTIONS = 30

const nameOf = ({ question }: { question: string }) => question.trim() || t('consoleStorefront.faq.untitled')

function add() {
  const id = newId()
  questions.value = [...questions.value, { id, question: '', answer: '' }]
  return focusFieldsOf(id)
}
</script>

<template>
  <div>
    <SortableList v-model="questions" :label="$t('consoleStorefront.kinds.FAQ')" :name-of="nameOf" removable>
      <template #default="{ item }">
        <span class="min-w-0 flex-1 truncate font-semibold">{{ nameOf(item) }}</span>
      </template>
      <template #below="{ item, index }">
        <div :id="item.id" class="space-y-3 pb-4">
          <TextField
            v-model="item.question"
            :name="`${path}.${index}.question`"
            :label="$t('consoleStorefront.faq.question')"
            maxlength="200"
          />
          <UFormField :name="`${path}.${index}.answer`" :label="$t('consoleStorefront.faq.answer')">
            <UTextarea v-model="item.answer" :rows="3" maxlength="2000" class="w-full" />
          </UFormField>
        </div>
      </template>
    </SortableList>
    <SecondaryButton size="sm" icon="i-lucide-plus" :disabled="questions.length >= MAX_QUESTIONS" @click="add">
      {{ $t('consoleStorefront.faq.add') }}
    </SecondaryButton>
  </div>
</template>
