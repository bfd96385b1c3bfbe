import { useLocalStorage, usePreferredDark } from '@vueuse/core'
import { computed } from 'vue'

export type ThemeChoice = 'system' | 'light' | 'dark'

const choice = useLocalStorage<ThemeChoice>('prost.theme', 'system')
const systemIsDark = usePreferredDark()
const isDark = computed(() => choice.value === 'dark' || (choice.value === 'system' && systemIsDark.value))

/** The chosen mode, or else the system's. `firstScreen/early.ts` applies it before the first paint, and `followShop.ts` afterwards. */
export const useTheme = () => ({ choice, isDark })
