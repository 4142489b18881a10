// Carries the selection over to the new run after an edit.

import { isEqual } from '../../../base/core/isEqual.ts'
import {
  type EventIndex,
  firstEventFrom,
  kindOf,
  ruleOf,
  subjectAt,
  type Trace,
  timeOf,
} from '../../../base/core/trace/trace.ts'
import type { Variant } from '../../../base/scenario/scenario.ts'
import type { EventRef, StoredRun } from '../state.ts'

/** The maximum number of events to scan. A selection beyond this is matched by time instead. */
const MAX_SCANNED_EVENTS = 200_000

/**
 * The event in the new run that corresponds to the selected one: the same occurrence of its subject, kind and rule.
 * Undefined if there is none.
 */
export function selectionInNewRun(
  before: StoredRun | undefined,
  run: StoredRun,
  selected: EventRef | undefined,
): EventRef | undefined {
  if (selected === undefined) return undefined
  const old = before?.traces[selected.variant]
  const variant = before ? newVariantIndexes(before, run)[selected.variant] : selected.variant
  if (variant === undefined) return undefined
  const trace = run.traces[variant]
  if (trace === undefined) return undefined
  const event = old === undefined ? selected.event : correspondingEvent(old, selected.event, trace)
  return event === undefined || event >= trace.eventCount ? undefined : { variant, event }
}

/** For each variant of the earlier run, its index in the new run. Undefined if it was removed. */
export function newVariantIndexes(before: StoredRun, run: StoredRun): readonly (number | undefined)[] {
  const [old, now] = [before.scenario.variants, run.scenario.variants]
  if (old.length === now.length) return [...old.keys()]
  // A copy is the same object as its original, so each search starts after the previous match.
  let next = 0
  return old.map((variant) => {
    const same = now.indexOf(variant, next)
    // A variant with another client can change the automatic names of the others.
    const isRenamed = (each: Variant, n: number): boolean =>
      now.length > old.length && n >= next && isEqual({ ...each, name: variant.name }, variant)
    const index = same >= 0 ? same : now.findIndex(isRenamed)
    if (index < 0) return undefined
    next = index + 1
    return index
  })
}

function correspondingEvent(old: Trace, event: EventIndex, trace: Trace): EventIndex | undefined {
  if (event >= old.eventCount) return undefined
  if (event > MAX_SCANNED_EVENTS) return Math.min(firstEventFrom(trace, timeOf(old, event)), trace.eventCount - 1)
  const matches = matcherFor(old, event)
  let nth = 0
  for (let other = 0; other <= event; other++) if (matches(old, other)) nth++
  return nthEvent(trace, nth, matches)
}

type EventMatcher = (trace: Trace, event: EventIndex) => boolean

function matcherFor(old: Trace, event: EventIndex): EventMatcher {
  const kind = kindOf(old, event)
  const rule = ruleOf(old, event)
  const name = subjectAt(old, event).name
  return (trace, other) =>
    kindOf(trace, other) === kind && ruleOf(trace, other) === rule && subjectAt(trace, other).name === name
}

/** The nth matching event, or the last one if there are fewer. */
function nthEvent(trace: Trace, nth: number, matches: EventMatcher): EventIndex | undefined {
  let found: number | undefined
  let left = nth
  for (let event = 0; event < Math.min(trace.eventCount, MAX_SCANNED_EVENTS) && left > 0; event++) {
    if (!matches(trace, event)) continue
    found = event
    left--
  }
  return found
}
