import type { UserError } from '@/graphql/errors'
import type { Progress } from '../data/progress'

/** Vue passes several if a component adds its own listener to that of its parent. */
type Listeners = (() => unknown) | (() => unknown)[]

/** The props that `FormDialog` shares with its `ActionForm`. */
export interface FormProps {
  /** The submit button's text. */
  confirm?: string
  /**
   * Does the work. A truthy result, such as an action's payload, is a success and closes the form. Without `submit` there
   * is no form element, so Enter submits nothing, and the `buttons` slot does the work.
   */
  submit?: () => unknown
  /** The title of the toast after a success. */
  success?: string
  /** The request whose progress and errors the form shows. Its earlier errors are cleared when the form opens. */
  action?: Progress
  /** Replaces the action's user errors, if some of them show elsewhere. */
  errors?: readonly UserError[]
  /** The props of a `FieldForm`, which then validates the fields and shows errors at them. */
  fields?: {
    state: Record<string, string>
    domain: string
    errors?: readonly UserError[]
    rules?: () => { name: string; message: string }[]
  }
  destructive?: boolean
  disabled?: boolean
  /** The form cannot be closed while its action is pending. */
  uninterruptible?: boolean
  /** `@tried` and `@done` are props, because Vue drops the events of a form that was closed while its request ran. */
  onTried?: Listeners
  onDone?: Listeners
}
