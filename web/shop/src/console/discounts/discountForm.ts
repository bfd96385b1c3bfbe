import type { ResultOf } from '@/graphql/tada'
import { isZero } from '@/ui/money'
import { changesBetween } from '../parts/forms/changes'
import { readInteger, readMoney, readPercent, typedIn } from '../parts/forms/numbers'
import { integerProblem, isBlank, lengthProblem } from '../parts/forms/problems'
import type { Problem } from '../parts/forms/problems'
import type { DiscountFields } from './documents'

export type Discount = ResultOf<typeof DiscountFields>

export const METHODS = ['code', 'generated', 'automatic'] as const
export const TARGETS = ['ORDER', 'PRODUCT', 'BUY_X_GET_Y', 'SHIPPING'] as const
export const MAX_SELECTED = 500
const MAX_NAME_LENGTH = 100
const MAX_CODE_LENGTH = 64
const MAX_COUNT = 1_000_000_000
const MAX_QUANTITY = 100_000
const MAX_OFFER_QUANTITY = 999
const MAX_PRIORITY = 1_000_000

/** Chosen products and categories. They count only while the scope is `some`. */
export interface Selection {
  scope: string
  productIds: string[]
  productGroupIds: string[]
  categoryIds: string[]
}

type Ids = Omit<Selection, 'scope'>

/** A discount in the form. Numbers are text, as typed. */
export interface DiscountForm extends Selection {
  method: (typeof METHODS)[number]
  code: string
  name: string
  target: (typeof TARGETS)[number]
  kind: string
  percent: string
  amount: string
  /** Of the amount and the minimum. */
  currencyCode: string
  /** The X of "Buy X, get Y". The form's own selection is the Y. */
  buys: Selection
  buyQuantity: string
  getQuantity: string
  maxPerOrder: string
  minSubtotal: string
  minQuantity: string
  startsOn: string
  endsOn: string
  usageLimit: string
  perCustomerLimit: string
  combinable: boolean
  excludeSaleItems: boolean
  /** Joined by commas. */
  countryCodes: string
  priority: string
}

export function methodOf({ code, automatic }: Pick<Discount, 'code' | 'automatic'>): DiscountForm['method'] {
  if (automatic) return 'automatic'
  return code ? 'code' : 'generated'
}

export const selectedCount = (ids: Ids) => ids.productIds.length + ids.productGroupIds.length + ids.categoryIds.length

const selectionOf = (ids?: Ids | null): Selection => ({
  scope: ids && selectedCount(ids) > 0 ? 'some' : 'all',
  productIds: [...(ids?.productIds ?? [])],
  productGroupIds: [...(ids?.productGroupIds ?? [])],
  categoryIds: [...(ids?.categoryIds ?? [])],
})

export function formOf(discount: Discount | undefined, shopCurrency: string, locale: string): DiscountForm {
  return {
    method: discount ? methodOf(discount) : 'code',
    code: discount?.code ?? '',
    name: discount?.name ?? '',
    target: discount?.buyXGetY ? 'BUY_X_GET_Y' : (discount?.target ?? 'ORDER'),
    kind: discount?.amount ? 'amount' : 'percent',
    percent: typedIn(locale, discount?.percent ?? ''),
    amount: typedIn(locale, discount?.amount?.amount),
    currencyCode: (discount?.amount ?? discount?.minSubtotal)?.currencyCode ?? shopCurrency,
    ...selectionOf(discount),
    buys: selectionOf(discount?.buyXGetY),
    buyQuantity: String(discount?.buyXGetY?.buyQuantity ?? 2),
    getQuantity: String(discount?.buyXGetY?.getQuantity ?? 1),
    maxPerOrder: String(discount?.buyXGetY?.maxPerOrder ?? ''),
    minSubtotal: typedIn(locale, discount?.minSubtotal?.amount),
    minQuantity: String(discount?.minQuantity ?? ''),
    startsOn: discount?.startsOn ?? '',
    endsOn: discount?.endsOn ?? '',
    usageLimit: String(discount?.usageLimit ?? ''),
    perCustomerLimit: String(discount?.perCustomerLimit ?? ''),
    combinable: discount?.combinable ?? true,
    excludeSaleItems: discount?.excludeSaleItems ?? false,
    countryCodes: discount?.countryCodes.join() ?? '',
    priority: String(discount?.priority ?? 0),
  }
}

/** A date input accepts years of up to six digits. */
const readDay = (text: string) => (/^\d{4}-\d\d-\d\d$/.test(text) ? text : null)

function idsOf(selection: Selection): Ids {
  const { productIds, productGroupIds, categoryIds } = selectionOf(selection.scope === 'some' ? selection : null)
  return { productIds, productGroupIds, categoryIds }
}

function buyXGetYOf(form: DiscountForm) {
  const [buyQuantity, getQuantity, maxPerOrder = null] = [form.buyQuantity, form.getQuantity, form.maxPerOrder].map((text) => readInteger(text, 1, MAX_OFFER_QUANTITY))
  return form.target === 'BUY_X_GET_Y' && buyQuantity && getQuantity ? { buyQuantity, getQuantity, maxPerOrder, ...idsOf(form.buys) } : null
}

/** The fields that creating and updating share. Empty and invalid ones are null. */
export function termsOf(form: DiscountForm) {
  return {
    name: form.name.trim() || null,
    code: form.method === 'code' ? form.code.trim() : null,
    target: form.target === 'BUY_X_GET_Y' ? ('PRODUCT' as const) : form.target,
    percent: form.kind === 'percent' ? readPercent(form.percent) : null,
    amount: form.kind === 'amount' ? readMoney(form.amount, form.currencyCode) : null,
    ...idsOf(form),
    buyXGetY: buyXGetYOf(form),
    minSubtotal: readMoney(form.minSubtotal, form.currencyCode),
    minQuantity: readInteger(form.minQuantity, 1, MAX_QUANTITY),
    startsOn: readDay(form.startsOn),
    endsOn: readDay(form.endsOn),
    usageLimit: readInteger(form.usageLimit, 1, MAX_COUNT),
    perCustomerLimit: readInteger(form.perCustomerLimit, 1, MAX_COUNT),
    combinable: form.combinable,
    excludeSaleItems: form.excludeSaleItems,
    countryCodes: form.countryCodes.split(',').filter(Boolean).sort(),
    priority: readInteger(form.priority, -MAX_PRIORITY, MAX_PRIORITY) ?? 0,
  }
}

export type Terms = ReturnType<typeof termsOf>

export const changesOf = (form: DiscountForm, saved: DiscountForm) => changesBetween(termsOf(saved), termsOf(form))

const selectionProblem = (name: string, selection: Selection) => selection.scope === 'some' && selectedCount(selection) === 0 && { name, problem: 'selection' }

const buyXGetYProblems = (form: DiscountForm) => [
  integerProblem('buyQuantity', form.buyQuantity.trim() || '0', 1, MAX_OFFER_QUANTITY),
  integerProblem('getQuantity', form.getQuantity.trim() || '0', 1, MAX_OFFER_QUANTITY),
  integerProblem('maxPerOrder', form.maxPerOrder, 1, MAX_OFFER_QUANTITY),
  selectionProblem('buys', form.buys),
]

export function problemsOf(form: DiscountForm, usageCount = 0): Problem[] {
  const { percent, amount, minSubtotal, startsOn, endsOn } = termsOf(form)
  const hasCode = form.method === 'code'
  const problems: (Problem | false)[] = [
    hasCode && (isBlank(form.code) ? { name: 'code', problem: 'code' } : lengthProblem('code', form.code, MAX_CODE_LENGTH)),
    lengthProblem('name', form.name, MAX_NAME_LENGTH),
    form.kind === 'percent' && isZero(percent ?? '0') && { name: 'percent', problem: 'percent' },
    form.kind === 'amount' && isZero(amount?.amount ?? '0') && { name: 'amount', problem: 'amount' },
    selectionProblem('selection', form),
    ...(form.target === 'BUY_X_GET_Y' ? buyXGetYProblems(form) : []),
    !isBlank(form.minSubtotal) && isZero(minSubtotal?.amount ?? '0') && { name: 'minSubtotal', problem: 'amount' },
    integerProblem('minQuantity', form.minQuantity, 1, MAX_QUANTITY),
    form.startsOn !== '' && !startsOn && { name: 'startsOn', problem: 'date' },
    form.endsOn !== '' && !endsOn && { name: 'endsOn', problem: 'date' },
    startsOn !== null && endsOn !== null && endsOn < startsOn && { name: 'endsOn', problem: 'endsBeforeStart' },
    integerProblem('usageLimit', form.usageLimit, Math.max(1, usageCount), MAX_COUNT),
    integerProblem('perCustomerLimit', form.perCustomerLimit, 1, MAX_COUNT),
    integerProblem('priority', form.priority, -MAX_PRIORITY, MAX_PRIORITY),
  ]
  return problems.filter((problem) => problem !== false)
}

/** Ten characters that are hard to confuse. 32 divides 256, so each is equally likely. */
export function randomCode(): string {
  const characters = 'ABCDEFGHJKLMNPQRSTUVWXYZ23456789'
  return Array.from(crypto.getRandomValues(new Uint8Array(10)), (byte) => characters.charAt(byte % 32)).join('')
}
