<script setup lang="ts">
import { useQuery } from '@urql/vue'
import { computed } from 'vue'
import { graphql } from '@/graphql/tada'
import CheckField from './CheckField.vue'
import type { SettingsForm } from './settingsForm'

const form = defineModel<SettingsForm>('form', { required: true })
const { data } = useQuery({
  query: graphql('query FilterNames { products(first: 1) { facets { options { name } } } }'),
})
const hidden = computed(() => form.value['filters.hidden'].split('\n').filter(Boolean))
const keys = computed(
  () =>
    new Set([
      'brand',
      ...(data.value?.products.facets.options ?? []).map(({ name }) => `option.${name}`),
      ...hidden.value,
    ]),
)
const toggle = (key: string) =>
  (form.value['filters.hidden'] = [...keys.value]
    .filter((one) => hidden.value.includes(one) !== (one === key))
    .join('\n'))
</script>

<template>
  <CheckField
    v-for="key in keys"
    :key="key"
    :name="key"
    :label="key === 'brand' ? $t('catalog.list.brand') : key.replace('option.', '')"
    :model-value="!hidden.includes(key)"
    @update:model-value="toggle(key)"
  />
  <CheckField
    v-model="form['filters.limitTags']"
    name="filters.limitTags"
    :label="$t('consoleSettings.fields.limitTags')"
  />
  <UFormField
    v-if="form['filters.limitTags']"
    name="filters.tags"
    :label="$t('consoleSettings.fields.shownTags')"
    :help="$t('consoleSettings.help.shownTags')"
  >
    <UTextarea v-model="form['filters.tags']" :rows="6" class="w-full" />
  </UFormField>
</template>
