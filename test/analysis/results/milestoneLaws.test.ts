// Skip and Present agree with the run, in generated scenarios and in the gallery's examples after random edits.

import { expect, test } from 'vitest'
import { automaticStepsOf } from '../../../src/analysis/present/automaticSteps.ts'
import { comparedOf } from '../../../src/analysis/results/mainMeasure.ts'
import { milestonesIn } from '../../../src/analysis/results/story/milestones.ts'
import { isEqual } from '../../../src/base/core/isEqual.ts'
import { FAULT, HEALED } from '../../../src/base/core/trace/eventKinds.ts'
import { eventsOfKind, fieldOf, timeOf } from '../../../src/base/core/trace/trace.ts'
import { addFault } from '../../../src/base/scenario/edit/edit.ts'
import { worldOf } from '../../../src/base/scenario/variantWorld.ts'
import { buildCluster } from '../../../src/drawing/cluster/build.ts'
import { writeLiveHeadline } from '../../../src/drawing/cluster/live/headline.ts'
import { nextStop } from '../../../src/drawing/cluster/live/timeouts.ts'
import { fromLink } from '../../../src/entry/library/index.ts'
import { conditionalLaws } from '../../support/conditionalLaws.ts'
import { randomEditsOf, timedExamples } from '../../support/editedExamples.ts'
import { linkFailuresTo } from '../../support/reproduction.ts'
import { latestScenario, runOf, withLanes } from '../../support/run.ts'
import { sampledInputs } from '../../support/sample.ts'

const INSTANTS = 40
/** The page rounds the time left to seconds, and a process can notice the expiry a second late. */
const TOLERANCE_MS = 2000

/** A fault changes nothing if it starts or ends while the same one lasts, such as a second freeze of a frozen broker. */
function isCovered({ scenario, traces }, variant, event): boolean {
  const { faults } = worldOf(scenario, variant)
  const own = faults[fieldOf(traces[variant], event, 'fault')]
  const time = timeOf(traces[variant], event)
  if (own?.at !== time && own?.until !== time) return false
  const withoutTimes = ({ at, until, ...rest }) => rest
  return faults
    .filter(({ at, until = Infinity }) => at < time && time < until)
    .some((other) => isEqual(withoutTimes(other), withoutTimes(own)))
}

function expectEachFaultPresented(run, compared, applies): void {
  const steps = automaticStepsOf(run, { compared })
  for (const variant of compared) {
    const trace = run.traces[variant]
    const told = steps.flatMap((step) => (step.variant === variant && step.milestones) || [])
    for (const [role, kind] of Object.entries({ fault: FAULT, repair: HEALED }))
      for (const event of eventsOfKind(trace, kind)) {
        const milestone = milestonesIn(run, variant).ofEvent(event)
        if (isCovered(run, variant, event)) {
          expect(milestone).toBeUndefined()
          continue
        }
        expect(milestone).toMatchObject({ role, at: timeOf(trace, event) })
        expect(told.filter((each) => each === milestone)).toHaveLength(1)
        applies(role)
      }
  }
}

/** The page announces a time only for 2 variants, so a single one is compared with itself. */
function expectSkipAsAnnounced(run, [first, second = first], applies): void {
  const variants = [first, second].map((variant) => ({
    name: 'a variant',
    activities: buildCluster(run, variant, run.variants[variant].group).activities,
    milestones: milestonesIn(run, variant),
  }))
  if (variants[0].activities.length === 0) return
  for (let n = 0; n < INSTANTS; n++) {
    const at = Math.floor((n * run.until) / INSTANTS)
    const { details } = writeLiveHeadline(variants, at)
    const times = [...details.matchAll(/in ([\d.,]+) s with/g)].map(([, s]) => 1000 * Number(s.replaceAll(',', '')))
    if (!details.startsWith('The next timeout') || times.length === 0) continue
    expect(Math.abs(nextStop(variants, at).at - at - Math.min(...times)), `${at}: ${details}`).toBeLessThan(
      TOLERANCE_MS,
    )
    applies('announcement')
  }
}

function check(scenario, applies = (law) => law): void {
  const run = withLanes(runOf(scenario))
  const compared = comparedOf(run).filter((variant) => variant !== undefined)
  expectEachFaultPresented(run, compared, applies)
  expectSkipAsAnnounced(run, compared, applies)
}

conditionalLaws(
  'Present has each fault and repair, and Skip lands at the announced time',
  { cases: 40, minimums: { fault: 20, repair: 5, announcement: 5 } },
  check,
)

test.each(sampledInputs(timedExamples))('so it is in $id after random edits', (preset) => {
  for (const [, scenario] of randomEditsOf(preset, runOf(preset.scenario).until)) {
    linkFailuresTo(scenario)
    check(scenario)
  }
})

test('so it is while a producer times out again and again', () =>
  check(
    addFault(
      { ...latestScenario('break-producer'), until: 200_000 },
      { kind: 'black hole', node: 0, at: 16_949, on: true },
    ),
  ))

test('so it is if one freeze ends during another', () =>
  check(
    fromLink(
      '#c1.e.tls.3&until=auto&nodes=1&latency=5&faults=2&f1=pause,1,0-35000&f2=pause,1,0-48000&v1.kafka=4.3&v1.max.block.ms=9000&v2.max.block.ms=120000&v2.metadata.max.age.ms=90000&title=.0e234849',
    ),
  ))
