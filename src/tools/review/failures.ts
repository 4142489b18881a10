// The failures of a system's review, as its key `review` chooses them, and the edits of that choice. Times are in ms.

import { faultsOf } from '../../analysis/trials/faults.ts'
import { parseScope } from '../../analysis/trials/parseRequirement.ts'
import { formatScope } from '../../analysis/trials/requirement.ts'
import { assert } from '../../base/core/assert.ts'
import { capitalize, formatList } from '../../base/core/text/grammar.ts'
import { matchWord } from '../../base/core/text/spelling.ts'
import { MAX_REVIEW_FAILURES } from '../../base/scenario/declared/optional.ts'
import { addFault, removeFault, setReviewFailures, setView, updateFault } from '../../base/scenario/edit/edit.ts'
import { faultHasDuration } from '../../base/scenario/faultFields.ts'
import type { Fault } from '../../base/scenario/faults.ts'
import { describeFault } from '../../base/scenario/faultTexts.ts'
import { partOf } from '../../base/scenario/labs.ts'
import { limits } from '../../base/scenario/limits.ts'
import { parseField } from '../../base/scenario/parse/bounds.ts'
import { Reader } from '../../base/scenario/parse/reader.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { withOnlyVariant } from '../../base/scenario/variantWorld.ts'
import type { Failure, LabReview } from './types.ts'

const NO_FAILURE: Failure = {
  id: 'no-failure',
  title: 'No failure',
  detail: 'normal operation',
  faults: [],
  length: undefined,
}

export const NO_END = 'no end'

/** Throws if the lab has no review. `readReview` tells the user so. */
export function labReviewOf({ lab }: Scenario): LabReview {
  const review = partOf(lab, 'review')
  assert(review !== undefined, `the lab ${lab} has no review`)
  return review
}

/** The system with the view of its review. */
export const asReview = (system: Scenario): Scenario => setView(system, { tab: 'review' })

/** An entry with a mistake is left out, and `reader` gets the problem. */
function choiceOf(
  system: Scenario,
  reader: Reader,
): {
  without: string[]
  added: string[]
  ifFailing: string[]
  lengths: Map<string, number>
  own: (readonly number[])[]
} {
  const { without = [], with: added = [], ifFailing = [], lengths = [], own = [] } = system.review ?? {}
  const ids = labReviewOf(system).failureIds
  const idOf = (text: string, path: string): string | undefined =>
    reader.oneOf(matchWord(text.trim(), ids) ?? text, path, ids)
  function lengthOf(text: string, n: number): [string, number][] {
    const path = `review.lengths.${n}`
    const [name, time = ''] = text.split('=')
    const id = idOf(name, path)
    const bounds = { name: `The length of ${id}`, unit: 'ms', min: 1, max: limits.untilMs / 2 } as const
    const length = id && (time.trim() === NO_END ? Infinity : reader.take(parseField(bounds, time, path)))
    return id && length ? [[id, length]] : []
  }
  return {
    without: without.flatMap((text, n) => idOf(text, `review.without.${n}`) ?? []),
    added: added.flatMap((text, n) => idOf(text, `review.with.${n}`) ?? []),
    ifFailing: ifFailing.flatMap((text, n) => idOf(text, `review.ifFailing.${n}`) ?? []),
    lengths: new Map(lengths.flatMap(lengthOf)),
    own: own
      .map((text, n) => reader.take(parseScope(text, system, `review.own.${n}`)) ?? [])
      .filter(({ length }) => length > 0),
  }
}

/** A variant as the system that its failures run. */
export const reviewedVariantOf = (system: Scenario, variant: number): Scenario =>
  labReviewOf(system).asReviewed(withOnlyVariant(system, variant))

/** The failures of a variant in their declared order, normal operation first. */
export function failuresIn(system: Scenario, variant: number, reader: Reader = new Reader()): Failure[] {
  const { without, added, ifFailing, lengths, own } = choiceOf(system, reader)
  const alone = reviewedVariantOf(system, variant)
  const usual = labReviewOf(system).failuresOf(alone, lengths)
  const others = faultsOf(alone).filter((index) => !own.flat().includes(index))
  const sets = [...own, others].filter(({ length }) => length > 0)
  return [
    NO_FAILURE,
    ...usual.flatMap((failure) => {
      const { id } = failure
      if (without.includes(id)) return []
      if (added.includes(id) || !labReviewOf(system).optionalIds.includes(id)) return failure
      return ifFailing.includes(id) ? { ...failure, isListedOnlyIfFailing: true } : []
    }),
    ...sets.map((each) => ownFailureOf(alone, each)),
  ]
}

function ownFailureOf(system: Scenario, own: readonly number[]): Failure {
  const faults = own.map((index) => ({ ...system.world.faults[index], on: true }))
  const [{ kind, at, until = Infinity }] = faults
  const texts = faults.map((fault) => describeFault(fault, system.world.nodes, system.lab))
  return {
    id: `own-${own.map((index) => index + 1).join('-')}`,
    title: capitalize(texts.length > 2 ? `${texts[0]}, and ${texts.length - 1} more faults` : formatList(texts)),
    detail: `${formatScope(own)} of your scenario`,
    faults,
    length: faults.length === 1 && faultHasDuration(system, kind) ? until - at : undefined,
    own,
  }
}

/** The failures with these ids that a variant can have. */
function failuresWithIds(system: Scenario, ids: readonly string[]): Failure[] {
  const { lengths } = choiceOf(system, new Reader())
  const all = system.variants.flatMap((_, n) => labReviewOf(system).failuresOf(withOnlyVariant(system, n), lengths))
  return [...new Set(ids)].flatMap((id) => all.find((failure) => failure.id === id) ?? [])
}

/** The failures that the user has removed. */
export const removedFailuresOf = (system: Scenario): Failure[] =>
  failuresWithIds(system, choiceOf(system, new Reader()).without)

/** The failures that the user can add: the removed ones, and the optional ones that nobody has asked for. */
export function absentFailuresOf(system: Scenario): Failure[] {
  const { without, added } = choiceOf(system, new Reader())
  return failuresWithIds(system, [...without, ...labReviewOf(system).optionalIds.filter((id) => !added.includes(id))])
}

export const withoutFailure = (system: Scenario, { id, own }: Failure): Scenario =>
  own
    ? own.toReversed().reduce(removeFault, system)
    : setReviewFailures(system, { without: [...(system.review?.without ?? []), id] })

/** Adds one of `absentFailuresOf`. */
export function withFailure(system: Scenario, id: string): Scenario {
  const { without, added } = choiceOf(system, new Reader())
  return setReviewFailures(system, {
    without: without.filter((each) => each !== id),
    ...(labReviewOf(system).optionalIds.includes(id) && { with: [...new Set([...added, id])] }),
  })
}

/** Infinity is a failure without an end. */
export function withFailureLength(system: Scenario, { id, own, faults }: Failure, length: number): Scenario {
  if (own) return updateFault(system, own[0], { until: length < Infinity ? faults[0].at + length : undefined })
  const lengths = [...choiceOf(system, new Reader()).lengths.set(id, length)]
  return setReviewFailures(system, { lengths: lengths.map(([each, ms]) => `${each}=${ms < Infinity ? ms : NO_END}`) })
}

/** Adds a failure in which these faults occur together, unless a limit is reached. */
export function withOwnFailure(system: Scenario, faults: readonly Fault[]): Scenario {
  const [own, first] = [system.review?.own ?? [], system.world.faults.length]
  if (faults.length === 0 || own.length >= MAX_REVIEW_FAILURES || first + faults.length > limits.faults) return system
  return setReviewFailures(faults.reduce(addFault, system), {
    own: [...own, formatScope(faults.map((_, n) => first + n))],
  })
}
