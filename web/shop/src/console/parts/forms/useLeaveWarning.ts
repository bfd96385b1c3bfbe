import { useEventListener } from '@vueuse/core'
import { useI18n } from 'vue-i18n'
import { onBeforeRouteLeave } from 'vue-router'

/** Asks before unsaved changes are lost to a link, a reload or a closed tab. Returns the question, for other guards. */
export function useLeaveWarning(isDirty: () => boolean) {
  const { t } = useI18n()
  const mayLeave = () => !isDirty() || window.confirm(t('consoleProducts.leave'))
  onBeforeRouteLeave(mayLeave)
  useEventListener('beforeunload', (event) => isDirty() && event.preventDefault())
  return mayLeave
}
