// What a message proves, in words that hold for every line that has it, whichever client wrote it.
//
// A message that is linked to a timeout setting does not prove that it expired: the call can have had its own limit, or
// the timer is still running. So a timer is named only if its event says so (logEvents.ts).
// Any other message is reported by its title.

export type ProvenEvent = {
  /** What happened, as a sentence that names no timer. */
  readonly what: string
  /** The same, as the words before the timer's name. Absent if the line leaves open which timer it was. */
  readonly textBeforeTimer?: string | undefined
  /** The words before a limit whose timer is not named. Without them, they are `what` and "after". */
  readonly textBeforeLimit?: string
  /** The words between a number of records and the timer's name. */
  readonly textAfterRecords?: string
  /** The timer in plain words. Without it, the name of the setting is used. */
  readonly timer?: string
  /** The words before the time waited, or before "since". Without them, they are "It had waited". */
  readonly textBeforeStart?: string
  /** What follows from it for the records or the group, as a sentence. */
  readonly effect?: string
  /** No timer has to expire for this message. */
  readonly isUntimed?: true
  /** It has a length, but the wait can have ended before any timer did. */
  readonly mayEndEarly?: true
}

export const timedOut = (what: string, more: Partial<ProvenEvent> = {}): ProvenEvent => ({ what, ...more })
/** `start` is a sentence that "in time" or "within" and the timer can follow. */
export const late = (start: string, more: Partial<ProvenEvent> = {}): ProvenEvent =>
  timedOut(`${start} in time`, { textBeforeTimer: `${start} within`, textBeforeLimit: `${start} within`, ...more })
export const untimed = (what: string): ProvenEvent => ({ what, isUntimed: true })
