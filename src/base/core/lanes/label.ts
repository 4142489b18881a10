// The label of a mark in a lane. Its parts stay apart, so that a picture can leave out details where room is short.

/** For example, `connecting` with the details `refused` and `bootstrap`. The least important detail comes last. */
export type Label = {
  readonly name: string
  readonly details: readonly string[]
  /** What stands for a long name where that has no room: `No response`. */
  readonly short?: string
}

/** Where a lane is built, a plain text stands for a label without details. */
export type LabelSource = Label | string

const NO_DETAILS: readonly string[] = []

export const toLabel = (source: LabelSource): Label =>
  typeof source === 'string' ? { name: source, details: NO_DETAILS } : source

export const NO_LABEL: Label = toLabel('')

/** Returns a label with these details. */
export const detailed = (name: string, ...details: string[]): Label => ({ name, details })

/** Returns the whole text of a label: `connecting, refused`. */
export function labelText(source: LabelSource): string {
  if (typeof source === 'string') return source
  return source.details.length === 0 ? source.name : `${source.name}, ${source.details.join(', ')}`
}
