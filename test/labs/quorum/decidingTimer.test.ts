// Finding the timer that decided when a raft event happened, even if it expired several messages earlier.

import { expect, it } from 'vitest'
import { toPlainText } from '../../../src/base/core/text/richText.ts'
import { kindOf, type Trace } from '../../../src/base/core/trace/trace.ts'
import { MISSED, SPIN } from '../../../src/simulation/quorum/trace/events.ts'
import { roleChangeEvent, runPreset, variantRun } from '../../support/quorum/run.ts'
import { decidedBy } from '../../support/results.ts'

/** What decided an event in a preset's variant, as `owner; lead; key = value; says`. */
function decided(
  link: string,
  letter: 'A' | 'B' | 'C' | 'D',
  eventOf: (ran: ReturnType<typeof variantRun>) => number,
): string {
  const question = runPreset(link)
  const ran = variantRun(question, letter)
  const { owner, lead, setting, description } = decidedBy(
    ran.trace,
    eventOf(ran),
    question.scenario,
    'ABCD'.indexOf(letter),
  )
  return [owner, lead, setting && `${setting.key} = ${setting.value}`, description && toPlainText(description)]
    .filter(Boolean)
    .join('; ')
}

const role = (node: string, at: number) => (ran: ReturnType<typeof variantRun>) => roleChangeEvent(ran, node, at)
const first =
  (kind: number) =>
  ({ trace }: { trace: Trace }) => {
    let event = 0
    while (event < trace.eventCount && kindOf(trace, event) !== kind) event++
    return event
  }

const FETCH = 'controller.quorum.fetch.timeout.ms'

it.each<[string, string, 'A' | 'B' | 'C' | 'D', (ran: ReturnType<typeof variantRun>) => number, string]>([
  [
    'EndQuorumEpoch, of a successor that it lets stand at once',
    'resign',
    'C',
    role('n2', 110),
    'client; EndQuorumEpoch names n2 as the first successor, which does not wait; It sets the fetch timer to 0 ms for n2 and 500 ms for n3, based on controller.quorum.election.backoff.max.ms=1000.',
  ],
  [
    'the fetch timer that ran out',
    'return',
    'B',
    role('n3', 2000),
    `setting; ${FETCH} = 2000; The limit is ${FETCH}. The timer started at 0 ms. The election is unnecessary. At 2000 ms, the leader n1 was running and connected to a majority. No other node learns of the election.`,
  ],
  [
    'the timer at the root of an election, of who leads after it',
    'answer',
    'B',
    role('n2', 2020),
    `setting; ${FETCH} = 2000; n2’s fetch timer expired at 2000 ms.`,
  ],
  [
    'the backoff of who stood before, of who leads after a node has returned',
    'return',
    'B',
    role('n3', 9540),
    'setting; controller.quorum.election.backoff.max.ms = 1000; n3’s backoff expired at 9520 ms.',
  ],
  [
    'EndQuorumEpoch again, of a candidate that asked for pre-votes first',
    'edge',
    'D',
    role('n2', 2500),
    'client; EndQuorumEpoch names n2 as the first successor, which does not wait; It sets the fetch timer to 0 ms for n2, based on controller.quorum.election.backoff.max.ms=1000. The election is necessary because n1 resigned at 1750 ms (check-quorum).',
  ],
  [
    'the timer of who came to an epoch, of a leader that learns of that by an answer',
    'return',
    'B',
    role('n1', 9060),
    'setting; controller.quorum.election.backoff.max.ms = 1000; n3’s backoff expired at 7985 ms.',
  ],
  ['a fault, of a message that it loses', 'answer', 'B', first(MISSED), 'world; A fault drops the message'],
  [
    'the period of UpdateRaftVoter, of a thread that spins',
    'spin',
    'B',
    first(SPIN),
    `setting; ${FETCH} = 600; Fetch 2 to n1 is in flight. The thread checks again and again, without sleeping.`,
  ],
])('%s (%s %s)', (_, link, letter, eventOf, description) => {
  expect(decided(link, letter, eventOf)).toBe(description)
})
