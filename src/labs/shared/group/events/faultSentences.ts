// Describes the start and the end of a fault.

import { formatDuration } from '../../../../base/core/text/duration.ts'
import { capitalize } from '../../../../base/core/text/grammar.ts'
import { FAULT } from '../../../../base/core/trace/eventKinds.ts'
import {
  type EventIndex,
  eventsOfKind,
  fieldOf,
  type Trace,
  timeOf,
  wordAt,
} from '../../../../base/core/trace/trace.ts'
import { endsProcess, type GroupFaultKind } from '../../../../simulation/group/input/world.ts'
import { groupFaults } from '../faults.ts'
import { type EventDescriber, type EventText, nameAt } from './queries.ts'

export const describeFault: EventDescriber = (trace, event) => {
  const name = nameAt(trace, event)
  const length = fieldOf(trace, event, 'until') - timeOf(trace, event)
  const lasting = Number.isFinite(length) ? ` for ${formatDuration(length)}` : ''
  const texts: Partial<Record<GroupFaultKind, EventText>> = {
    crash: [`${name} is killed.`, 'It does not commit or leave the group.'],
    close: [`${name} starts a clean shutdown.`],
    'close without leaving': [`${name} starts a clean shutdown without leaving the group.`],
    start: [`${name} starts.`],
    pause: [`${name} freezes${lasting}.`, 'Its heartbeats stop too.'],
    'slow batch': [`The next batch of ${name} will ${lasting ? `take ${formatDuration(length)}` : 'never finish'}.`],
    'cut link': [`The link between ${name} and the brokers is cut${lasting}.`],
    'slow link': [`The link between ${name} and the brokers is slow${lasting}.`],
    'move coordinator': [
      'The coordinator moves to another broker.',
      `The consumers can still fetch records, but they cannot commit offsets or join the group${lasting}.`,
    ],
  }
  const kind = wordAt(trace, event, 'what') as GroupFaultKind
  const [brief, more] = texts[kind] ?? [`${name} ${groupFaults[kind].label}${lasting}.`]
  return [capitalize(brief), more]
}

export const describeFaultEnd: EventDescriber = (trace, event) => {
  const name = nameAt(trace, event)
  const what = wordAt(trace, event, 'what')
  if (what === 'move coordinator') return ['Another broker has loaded the group.', 'All session timers restart.']
  if (what === 'pause') return [`${capitalize(name)} resumes.`]
  if (endsProcess(what) && staysDown(trace, event)) return [`Another fault keeps ${name} from starting again.`]
  if (endsProcess(what)) return [`${capitalize(name)} starts again.`]
  if (what === 'cut link') return [`The link between ${name} and the brokers works again.`]
  if (what === 'slow link') return [`The link of ${name} is fast again.`]
  return [`The ${what} of ${name} ends.`]
}

/** Returns whether a consumer is still down at the end of a fault, as when it was killed during a rolling restart. */
function staysDown(trace: Trace, end: EventIndex): boolean {
  return eventsOfKind(trace, FAULT).some((start) => {
    const lasts = start < end && fieldOf(trace, start, 'until') > timeOf(trace, end)
    return lasts && endsProcess(wordAt(trace, start, 'what')) && nameAt(trace, start) === nameAt(trace, end)
  })
}
