// Laws: a review asks about its open settings before the first run, and it makes no difference when the user answers.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { perform, runTrialsHere } from '../../../src/analysis/results/runScenario.ts'
import { withListedKey } from '../../../src/base/scenario/edit/openSettings.ts'
import { reviewReportOf } from '../../../src/tools/review/formats/report.ts'
import { knownTrialsForEdits, ReviewWork, reviewOf } from '../../../src/tools/review/review.ts'
import { command } from '../../support/command.ts'
import '../../support/propertySeed.ts'
import { smallQuestion } from '../../support/reviewedSystem.ts'
import { sampledRuns } from '../../support/sample.ts'
import { readSmallReview } from '../../support/smallBudget.ts'
import { SHORT_TIMEOUTS, smallSystem } from '../../support/smallSystem.ts'

const OF_CONTROLLERS = ['min.insync.replicas of the controller', 'default.replication.factor of the controller']
const OPEN = [...OF_CONTROLLERS, 'compression.type', 'transactional.id', 'linger.ms of another producer', 'client.rack']

const anySystem = fc.record({
  failures: fc.subarray(['broker-crashes', 'broker-drops-packets', 'follower-stalls'], { minLength: 1, maxLength: 2 }),
  config: fc.constantFrom(SHORT_TIMEOUTS, { acks: '1' }, {}),
  unsimulated: fc.subarray(OPEN, { minLength: 1 }),
  requirements: fc.constantFrom(['lost = 0', 'failed = 0'], ['failed = 0', 'outage <= 25 s']),
  seed: fc.nat(99),
})

const knownReviewOf = (question) => new ReviewWork(question).knownReviewOf(question)

/** The settings and the input of a run. That is independent of the key under which its result is kept. */
function describeRun({ source, deadline, ...run }): string {
  const { variants } = JSON.parse(source.slice(source.indexOf('{')))
  return JSON.stringify([variants, run])
}

/** Returns the review, and the runs that it needed. */
function reviewWith(known, question) {
  const experiment = new ReviewWork(question, known).review(question)
  const runs: string[] = []
  let step = experiment.next([])
  for (; !step.done; step = experiment.next(runTrialsHere(step.value))) runs.push(...step.value.map(describeRun))
  return { review: step.value, runs }
}

test('an assumption gives the same review at the start as at the end, where it repeats no run', () => {
  const law = fc.property(anySystem, ({ failures, config, ...rest }) => {
    const question = readSmallReview(smallQuestion(failures, config, rest).system)
    const { keys } = knownReviewOf(question).openSettings
    const accepted = readSmallReview(
      keys.reduce((each, key) => withListedKey(each, 'assume', key, true), question.system),
    )
    const known = knownTrialsForEdits()
    const earlierRuns = new Set(reviewWith(known, question).runs)
    const late = reviewWith(known, accepted)
    expect(late.runs.filter((run) => earlierRuns.has(run)).length).toBe(0)
    expect(reviewReportOf(late.review)).toEqual(reviewReportOf(perform(reviewOf(accepted))))
    // The questions at the start were all that the review had, also with its changes.
    const [{ failures: today, changes }] = late.review.variants
    expect([...late.review.openSettings.keys, ...[...today, ...changes.failures].flatMap(({ open }) => open)]).toEqual(
      [],
    )
  })
  const examples = [
    [{ failures: ['broker-crashes'], config: SHORT_TIMEOUTS, unsimulated: OF_CONTROLLERS }],
    [
      {
        failures: ['broker-drops-packets'],
        config: {},
        unsimulated: OF_CONTROLLERS,
        requirements: ['lost = 0', 'failed = 0'],
        seed: 93,
      },
    ],
  ]
  fc.assert(law, { numRuns: examples.length + sampledRuns(10), examples, endOnFailure: true })
})

// biome-ignore format: a case is one line.
test.each([
  ['the values of separate controllers', { unsimulated: OF_CONTROLLERS }, ['min.insync.replicas', 'default.replication.factor']],
  ['only what is not accepted yet', { unsimulated: OF_CONTROLLERS, assume: ['min.insync.replicas'] }, ['default.replication.factor']],
  ['nothing that only a run can show', { unsimulated: ['compression.type'] }, []],
  ['nothing that cannot affect a requirement', { unsimulated: ['client.rack', 'storage of the deployment'] }, []],
  ['nothing that an assumption cannot settle', { unsimulated: ['linger.ms with a rejected value'] }, []],
])('before its first run, a review asks about %s', (_, rest, expected) => {
  const { keys, reasons } = knownReviewOf(smallQuestion(['broker-crashes'], {}, rest)).openSettings
  expect([keys.toSorted(), reasons.length > 0]).toEqual([expected.toSorted(), expected.length > 0])
})

test('the command asks once, and names the options', async () => {
  const { stderr } = await command(
    'review - --quick',
    JSON.stringify(smallSystem(['broker-crashes'], { unsimulated: [OF_CONTROLLERS[1]] })),
  )
  expect(stderr.match(/--assume \S+/g)).toEqual(['--assume default.replication.factor'])
})
