import { useQuery } from '@urql/vue'
import { computed, shallowRef, watchSyncEffect } from 'vue'
import { useI18n } from 'vue-i18n'
import { useDepartmentText } from '@/catalog/useDepartmentText'
import type { ResultOf } from '@/graphql/tada'
import { MenusQuery } from './documents'

interface Link {
  title: string
  url: string
  lang?: string
}

export interface MenuItem extends Link {
  items: Link[]
}

/** The kinds of sections on product and category pages. They come with the menus, which every page loads. */
export const outlines = shallowRef<Pick<ResultOf<typeof MenusQuery>, 'product' | 'category'>>()

/** The main and footer menus. An automatic menu ends with all products, which is also all that remains after an error. */
export function useMenus() {
  const { t } = useI18n()
  const { departmentText, departmentLang } = useDepartmentText()
  const { data, error } = useQuery({ query: MenusQuery, requestPolicy: 'cache-and-network' })
  watchSyncEffect(() => data.value && (outlines.value = data.value))
  const translated = ({ title, url }: Link) => ({ title: departmentText(title), url, lang: departmentLang(title) })

  function itemsOf(handle: 'main' | 'footer'): MenuItem[] {
    const menu = data.value?.[handle]
    const items = menu?.items.map((item) => ({ ...translated(item), items: item.items.map(translated) })) ?? []
    return (menu?.automatic ?? error.value) ? [...items, { title: t('app.allProducts'), url: '/products', items: [] }] : items
  }

  return {
    main: computed(() => itemsOf('main')),
    footer: computed(() => itemsOf('footer')),
    isFooterAutomatic: computed(() => data.value?.footer.automatic ?? true),
  }
}
