import { computed, ref, shallowRef, watch } from 'vue'
import { useAction } from '@/graphql/useAction'
import { useShop } from '@/shop/useShop'
import { useFreshQuery } from '../parts/data/useFreshQuery'
import { SaveSettingsMutation, SettingsQuery } from './documents'
import { changedFields, formOf, inputOf, placeErrors, rebase } from './settingsForm'
import type { Settings } from './settingsForm'

export function useSettings() {
  const { data, ...query } = useFreshQuery({ query: SettingsQuery, requestPolicy: 'network-only' })
  return { ...query, settings: computed(() => data.value?.shop) }
}

/** The form over `settings`. After a refusal it calls `reload`, so that the next attempt names the current revision. */
export function useSettingsEditor(settings: () => Settings, reload: () => void) {
  const { run, pending, userErrors, fault } = useAction(SaveSettingsMutation)
  const base = shallowRef(settings())
  const saved = computed(() => formOf(base.value))
  const initial = saved.value
  const form = ref(formOf(base.value))

  watch(settings, (newer) => {
    if (newer.revision <= base.value.revision) return
    form.value = rebase(form.value, saved.value, formOf(newer))
    base.value = newer
  })

  /** Returns the server's warnings, or null if nothing was saved. */
  async function save() {
    const sent = { ...form.value }
    const payload = await run({ ...inputOf(sent, saved.value), expectedRevision: base.value.revision })
    if (!payload?.shop) {
      if (userErrors.value.length > 0) reload()
      return null
    }
    // The server normalises values, such as the case of a country code.
    form.value = rebase(form.value, sent, formOf(payload.shop))
    base.value = payload.shop
    await useShop().refresh()
    return payload.warnings
  }

  return {
    form,
    changeCount: computed(() => changedFields(form.value, saved.value).length),
    errors: computed(() => placeErrors(userErrors.value, initial)),
    pending,
    fault,
    save,
    discard: () => void (form.value = formOf(base.value)),
  }
}
