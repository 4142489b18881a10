// Remarks on things about a fault that are easy to miss.

import { formatPreciseDuration } from '../core/text/duration.ts'

export type RemarkText = {
  /** Whole sentences. They stand under the fault. */
  readonly text: string
  /** Present if the fault does nothing. A result then says nothing about that fault (results/notes/untested.ts). */
  readonly noEffect?: NoEffect
}

export type NoEffect = {
  /** A clause. */
  readonly because: string
  /** A sentence that says what to do. */
  readonly change: string
  /** What to say in place of `has no effect`, if a part of it does happen: `cannot finish`. */
  readonly partly?: string | undefined
  /** Its first steps do have an effect, as those of a rolling restart that cannot finish. */
  readonly isIncomplete?: true
  /** The fault starts after all that the run measures. */
  readonly isLate?: true
}

/** Stands for the steps of a lab that has a schedule in place of faults. */
export const SCHEDULE = -1

/** `fault` is an index in world.faults, or `SCHEDULE`. */
export type FaultRemark = RemarkText & { readonly fault: number }

export const NO_EFFECT = 'has no effect'

/** `subject` is `This fault` or `Fault 2`. */
export const describeNoEffect = (subject: string, { because, change, partly = NO_EFFECT }: NoEffect): string =>
  `${subject} ${partly}, because ${because}. ${change}`

export const noEffect = (because: string, change: string, partly?: string): RemarkText => ({
  text: describeNoEffect('This fault', { because, change, partly }),
  noEffect: { because, change, partly },
})

/** For a fault whose broker, node, consumer or partition is missing. `count` is how many there are: `3 brokers`. */
export const noTarget = (name: string, count: string): RemarkText =>
  noEffect(`${name} does not exist`, `The scenario has ${count}. Choose one of them, or add more.`)

/** The remark for a fault that starts at or after the end of the run. Otherwise undefined. Times are in ms. */
export function lateFaultRemark(at: number, until: number): RemarkText | undefined {
  const [start, end] = [at, until].map(formatPreciseDuration)
  if (at > until)
    return noEffect(
      `it starts at ${start}, after the end of the run at ${end}`,
      'Start the fault earlier, or make the run longer.',
    )
  return at === until ? { text: `This fault starts at ${start}, in the last millisecond of the run.` } : undefined
}

/** Collects the remarks on a list of faults. */
export const remarksOn = <Each>(
  faults: readonly Each[],
  remarkOn: (fault: Each, index: number) => RemarkText | undefined,
): FaultRemark[] =>
  faults.flatMap((each, fault) => {
    const remark = remarkOn(each, fault)
    return remark ? { fault, ...remark } : []
  })
