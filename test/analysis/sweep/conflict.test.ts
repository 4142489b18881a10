// The answer about both sides of a timeout if no value meets both.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { clientsOfChoice, timeoutChoices } from '../../../src/analysis/choose/choices.ts'
import { scenarioOfChoice } from '../../../src/analysis/choose/listedSystem.ts'
import { normalizeSpaces } from '../../../src/analysis/export/transcript.ts'
import { applyValueChanges } from '../../../src/analysis/results/applied.ts'
import { sidesAnswersOf } from '../../../src/analysis/sweep/sides/answer/answer.ts'
import { formatLongestWait } from '../../../src/analysis/sweep/sides/answer/context.ts'
import { writeGoodToKnow } from '../../../src/analysis/sweep/sides/answer/goodToKnow.ts'
import { describeZone } from '../../../src/analysis/sweep/sides/answer/zones.ts'
import { FULL_BUDGET } from '../../../src/analysis/trials/budget.ts'
import { inputOf } from '../../../src/base/scenario/inputs/inputs.ts'
import { parse } from '../../../src/entry/library/index.ts'
import { verifyWithin } from '../../../src/entry/library/withinBudget.ts'
import { withIdleLog } from '../../support/quorum/idleLog.ts'
import { sampledSlowInputs } from '../../support/sample.ts'
import { SMALL_BUDGET } from '../../support/smallBudget.ts'
import { wholeRunTest } from '../../support/wholeRuns.ts'
import '../../support/labParts.ts'
import { FETCH, sweptSides } from './scenarios.ts'

const answerOf = (scenario, key, budget?) => sidesAnswersOf(sweptSides(scenario, key, budget))[0]
const textsOf = ({ context }) => writeGoodToKnow(context).map(({ text }) => normalizeSpaces(text))

const forms = timeoutChoices().flatMap((choice) => clientsOfChoice(choice).map((client) => ({ choice, client })))
const percents = fc.sample(fc.noBias(fc.integer({ min: 60, max: 120 })), forms.length)
const questions = forms.map(({ choice, client }, index) => [choice.owner, choice.key, client, percents[index], choice])

/** Returns what `verify` says of the setting that the answer names, or undefined if it names none. */
function verifyHelp(system, timeout, delay, budget?) {
  const answer = answerOf(system, { timeout, delay, limit: delay / 2 }, budget)
  const { safe, sidesFindings } = answer.variant
  // Something else can end the failure in time, as when librdkafka tries other brokers.
  if (safe.length > 0) return undefined
  expect(textsOf(answer)[0]).toMatch(/The wait consists of \d|itself takes up almost all|longer than the timeout of/)
  const { at, help } = sidesFindings.conflict
  if (!help) return undefined
  const input = inputOf(system, timeout)
  const changed = applyValueChanges(input.set(answer.variant.scenario, [0], at), 0, help.settings)
  // `verify` makes other runs than the search. The sentence leaves room for those, by rounding the longest wait up.
  const limit = normalizeSpaces(formatLongestWait(help.wait, delay / 2))
  expect(textsOf(answer).join(' ')).toContain(limit)
  return verifyWithin(budget ?? FULL_BUDGET, { ...changed, bothSides: { timeout, delay, limit } }).status
}

let verifiedCount = 0

test.each(sampledSlowInputs(questions))(
  '%s, %s with %s, %i percent: the answer says where the time goes, and a setting that it names does what it says',
  (_, timeout, client, percent, choice) => {
    const system = scenarioOfChoice(choice, client)
    const delay = (system.bothSides.delay * percent) / 100
    const status = verifyHelp(system, timeout, delay, SMALL_BUDGET)
    if (status === undefined) return
    verifiedCount++
    // The small budget can miss the longest wait. What counts is the answer that users get.
    if (status !== 'holds') expect(verifyHelp(system, timeout, delay) ?? 'holds').toBe('holds')
  },
)

wholeRunTest('at least three of those answers name a setting', () => expect(verifiedCount).toBeGreaterThanOrEqual(3))

test('a shorter heartbeat interval meets a limit that no session timeout meets alone', () => {
  const key = { timeout: 'session.timeout.ms', delay: 10_000, limit: 15_000 }
  const [parts, help] = textsOf(answerOf(parse({ lab: 'groups' }), key, SMALL_BUDGET))
  expect(parts).toMatch(/The wait consists of 13 s session timeout \+ .* until the next heartbeat\.$/)
  expect(help).toMatch(/^You can meet your limit .* heartbeat\.interval\.ms=1000, .* within 14 s\./)
})

test('in a slow quorum, the time goes into elections, and a shorter election timeout is not enough', () => {
  const slow = withIdleLog(parse({ lab: 'quorum', world: { latency: 150 } }))
  const answer = answerOf(slow, { timeout: FETCH, delay: 3000, limit: 10_000 })
  expect(normalizeSpaces(answer.summary)).toMatch(/^If the leader can freeze for 3 s, the timeout must be at least 5/)
  expect(normalizeSpaces(describeZone(answer.zones.at(-1), answer.zones))).toMatch(/^Too long \(5[.\d]* s or more\)/)
  const [parts, help] = textsOf(answer)
  expect(parts).toMatch(/fetch timeout \+ .* in \d election timeouts/)
  expect(help).toMatch(/not enough for your limit.*controller\.quorum\.election\.timeout\.ms=500/)
})

test('if the only broker is offline, the answer does not blame the long wait on a second attempt', () => {
  const system = parse({ lab: 'requests', world: { nodes: 1, workload: { kind: 'admin' } } })
  const key = { timeout: 'socket.connection.setup.timeout.ms', delay: 2000, limit: 20_000 }
  expect(textsOf(answerOf(system, key, SMALL_BUDGET)).join(' ')).not.toMatch(/twice/)
})

const systemFor = (key, client) =>
  scenarioOfChoice(
    timeoutChoices().find((choice) => choice.key === key),
    client,
  )

test.each([
  ['max.poll.interval.ms', 'librdkafka', 20_000, 40_000, 'session.timeout.ms'],
  ['delivery.timeout.ms', 'java', 1000, 4000, 'linger.ms + request.timeout.ms'],
  ['session.timeout.ms', 'java', 1000, 4000, 'group.min.session.timeout.ms'],
])(
  'if short values of %s are rejected with %s, the answer blames the other setting',
  (timeout, client, delay, limit, other) => {
    const conflict = answerOf(systemFor(timeout, client), { timeout, delay, limit }, SMALL_BUDGET)
    expect(normalizeSpaces(conflict.summary)).toMatch(/^A timeout of [.\d]+ s or less is rejected\./)
    expect(conflict.summary).toContain(other)
    expect(textsOf(conflict).join(' ')).not.toContain('did not find')

    const withoutLimit = answerOf(
      { ...systemFor(timeout, client), bothSides: { timeout } },
      { timeout, delay },
      SMALL_BUDGET,
    )
    expect(withoutLimit.headline.sentence[0]).toMatch(/^Set the /)
    expect(textsOf(withoutLimit).join(' ')).toContain(other)
  },
)
