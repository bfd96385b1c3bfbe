<script setup lang="ts">
import TextField from '@/ui/TextField.vue'
import QuietButton from '../parts/buttons/QuietButton.vue'
import SecondaryButton from '../parts/buttons/SecondaryButton.vue'
import type { SurchargeForm } from './surchargeForm'

/** A method's prices per item and shipping class. */
defineProps<{ currency: string }>()
const form = defineModel<SurchargeForm>({ required: true })
</script>

<template>
  <div class="mt-3 space-y-3">
    <TextField
      v-model="form.itemPrice"
      name="itemPrice"
      :label="$t('consoleDestinations.surcharges.itemPrice', { currency })"
      inputmode="decimal"
      autocomplete="off"
    />
    <p class="text-sm text-muted">{{ $t('consoleDestinations.surcharges.classesHelp') }}</p>
    <div v-for="(row, at) in form.classes" :key="at" class="grid grid-cols-[2fr_1fr_1fr_auto] items-end gap-2">
      <TextField
        v-model="row.shippingClass"
        :name="`class${at}`"
        :label="$t('consoleDestinations.surcharges.class')"
        maxlength="100"
        autocomplete="off"
      />
      <TextField
        v-model="row.price"
        :name="`price${at}`"
        :label="$t('consoleDestinations.surcharges.perOrder')"
        inputmode="decimal"
        autocomplete="off"
      />
      <TextField
        v-model="row.itemPrice"
        :name="`itemPrice${at}`"
        :label="$t('consoleDestinations.surcharges.perItem')"
        inputmode="decimal"
        autocomplete="off"
      />
      <QuietButton
        icon="i-lucide-x"
        size="lg"
        :aria-label="
          $t('console.list.remove', { name: row.shippingClass || $t('consoleDestinations.surcharges.noClass') })
        "
        @click="form.classes.splice(at, 1)"
      />
    </div>
    <SecondaryButton size="sm" @click="form.classes.push({ shippingClass: '', price: '', itemPrice: '' })">
      {{ $t('consoleDestinations.surcharges.add') }}
    </SecondaryButton>
    <UCheckbox
      v-if="form.classes.length > 1"
      v-model="form.highestClassOnly"
      :label="$t('consoleDestinations.surcharges.highestOnly')"
    />
    <UCheckbox v-model="form.listedClassesOnly" :label="$t('consoleDestinations.surcharges.listedOnly')" />
  </div>
</template>
