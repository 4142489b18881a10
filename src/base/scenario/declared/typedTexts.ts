import type { Field } from '../fields/field.ts'
import { type ListOptions, list } from '../fields/lists.ts'
import { text } from '../fields/scalars.ts'
import { limits } from '../limits.ts'

/** The most values that a proposal can have. */
export const MAX_PROPOSED = 100

/** A list of texts. The sweep or the review checks what they mean, so that a mistake in one does not keep the scenario from opening. */
export function typedTexts(options: ListOptions<string>): Field<readonly string[]> {
  const item = text(limits.questionLength, { check: (typed) => typed || undefined })
  const field = list(() => item, options)
  return {
    ...field,
    read: (input, place) => field.read(typeof input === 'string' ? [input] : input, place),
    put: (texts, key, put) => texts.forEach((each, n) => put(`${key}.${n + 1}`, each)),
    take: (key, take) => Array.from({ length: options.max }, (_, n) => take(`${key}.${n + 1}`) ?? []).flat(),
  }
}
