// Helpers for tests of explanations.

import { kinds } from '../../../src/base/core/trace/eventKinds.ts'
import { type EventIndex, fieldAt, kindOf, type Trace } from '../../../src/base/core/trace/trace.ts'
import { words } from '../../../src/base/core/trace/words.ts'
import type { Scenario } from '../../../src/base/scenario/scenario.ts'
import * as kind from '../../../src/simulation/client/trace/events.ts'
import { clientScenario, fault } from './scenario.ts'

/** The first event of a kind. If `word` is given, the event's first word field must match it. */
export function eventOf(trace: Trace, what: number, word?: string): EventIndex {
  for (let event = 0; event < trace.eventCount; event++) {
    if (kindOf(trace, event) !== what) continue
    const first = fieldAt(trace, event, 0)
    if (word === undefined || words[first] === word || (what === kind.SYN && String(first) === word)) return event
  }
  throw new Error(`no such event: ${kinds[what]?.name} ${word ?? ''}`)
}

export const dark = (kafka: string, until: number): Scenario =>
  clientScenario(1, until, [[kafka]], { faults: [fault(1, 'black hole')] })
