// Points out where a real consumer's calls can take longer than those of a run, because the model leaves out a rule.

import { asNotes, type LabNote } from '../../../../analysis/results/notes/note.ts'
import { code, type RichText } from '../../../../base/core/text/richText.ts'
import { eventsOfKind, hasKind, type Trace, wordAt } from '../../../../base/core/trace/trace.ts'
import { isAtLeastVersion, releaseById } from '../../../../base/kafka/releases.ts'
import type { Scenario } from '../../../../base/scenario/scenario.ts'
import { ATTEMPTED } from '../../../../simulation/client/trace/callEvents.ts'
import { BLOCKED } from '../../../../simulation/client/trace/events.ts'
import { formatSettingAsCode, settingInForce } from '../../../shared/client/events/settingValue.ts'
import { consumerCallsOf } from '../scenario/editCalls.ts'

const FETCH_WAIT = 'fetch.max.wait.ms'
/** The default in ms. A delay of up to this is not worth a warning, unless a call has a shorter timeout. */
const USUAL_FETCH_WAIT = 500

export const consumerLimitNotes = (trace: Trace, scenario: Scenario, variant: number): LabNote[] =>
  consumerCallsOf(scenario).length > 0
    ? asNotes([describeOldRetryLoop(trace, scenario.variants[variant].kafka), describeLongPoll(scenario, variant)])
    : []

/** Up to 2.4.0, Fetcher.fetchOffsetsByTimes waits for metadata only if something else has requested it. */
function describeOldRetryLoop(trace: Trace, kafka: string): RichText | undefined {
  const release = releaseById(kafka)
  if (!release || isAtLeastVersion(release, '2.4.1')) return undefined
  let call = ''
  for (const event of eventsOfKind(trace, BLOCKED, ATTEMPTED)) {
    if (hasKind(trace, event, BLOCKED)) call = wordAt(trace, event, 'what')
    else if (call === 'endOffsets()' && wordAt(trace, event, 'outcome').startsWith('NOT_LEADER'))
      return [
        'The simulation retries as Kafka 4.3 does. Before Kafka 2.4.1, a real ',
        code(call),
        ' can keep asking the old leader until the call times out, because the client does not update its metadata after a NOT_LEADER error.',
      ]
  }
  return undefined
}

/** A broker serves 1 request per connection at a time. Calls to the coordinator have a connection of their own. */
function describeLongPoll(scenario: Scenario, variant: number): RichText | undefined {
  const calls = consumerCallsOf(scenario).toSorted((a, b) => a.at - b.at)
  const firstPoll = calls.findIndex(({ what }) => what === 'poll')
  if (firstPoll < 0) return undefined
  const [wait, requestTimeout] = [FETCH_WAIT, 'request.timeout.ms'].map((key) =>
    Number(settingInForce(scenario, variant, key)?.value),
  )
  const delayed = calls
    .slice(firstPoll)
    .find(({ what, timeout = Infinity }) => what === 'endOffsets' && (wait > USUAL_FETCH_WAIT || wait >= timeout))
  if (!delayed && wait < requestTimeout) return undefined
  return [
    'In this run, the partition always has records. On a quiet topic, a Fetch waits for ',
    formatSettingAsCode(scenario, variant, FETCH_WAIT),
    ...(delayed
      ? [', and ', code('endOffsets()'), ' has to wait until that Fetch is answered.']
      : [', so the Fetch times out.']),
  ]
}
