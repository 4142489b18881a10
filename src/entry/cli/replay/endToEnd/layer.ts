// Replays the recordings of real clusters with consumer groups. docs/accuracy.md has the pass marks.

import { runToEnd } from '../../../../base/core/engine/simulation.ts'
import { eventsOfKind, timeOf, wordAt } from '../../../../base/core/trace/trace.ts'
import { failoverRun } from '../../../../labs/failover/results/failoverRun.ts'
import { simulateFailover } from '../../../../simulation/cluster/simulation.ts'
import { SESSION } from '../../../../simulation/cluster/trace/events.ts'
import { BROKERS, type CaseSetup, faultTimeOf } from '../failover/input.ts'
import { brokerNames, failoverShape, isNear, SEEDS } from '../failover/layer.ts'
import { type AgreeingShare, type Layer, type Recording, shareOf } from '../recording.ts'
import {
  fieldsOf,
  integerAtLeast,
  isObject,
  listOf,
  number,
  object,
  oneOf,
  optional,
  orNull,
  type ShapeCheck,
  text,
  tuple,
  value,
} from '../shape.ts'
import { findGroupDifference } from './compare.ts'
import { clusterInputOf, type EndToEndRecording, runGroup } from './run.ts'

const time = optional(number)
const groupsShape = (cases: number): ShapeCheck =>
  object({
    input: object({ activeController: optional(oneOf([...BROKERS])) }),
    given: object({ firstCommit: time }),
    groups: listOf(
      object({
        reads: oneOf([...Array(cases).keys()]),
        offsets: brokerNames,
        commit: oneOf(['auto', 'sync']),
        consumer: fieldsOf(value),
        group: optional(fieldsOf(value)),
        members: listOf(object({ heartbeatAt: time, commitAt: time, metadataAt: time, connected: brokerNames })),
        seen: object({
          gaps: optional(listOf(tuple(number, orNull(number)))),
          coordinator: optional(listOf(orNull(tuple(number, time)))),
          removed: optional(listOf(number)),
          rebalances: optional(listOf(tuple(number, text))),
          commitFailed: optional(fieldsOf(tuple(number, number))),
          twice: optional(integerAtLeast(0)),
        }),
      }),
    ),
  })

/** These recordings have no restarts or lag checks. The cast holds once `unreadable` has passed. */
const completed = (recording: Recording): EndToEndRecording =>
  ({
    ...recording,
    given: {
      lastContact: {},
      lagCheck: {},
      restarts: [],
      ...('given' in recording && isObject(recording.given) && recording.given),
    },
  }) as unknown as EndToEndRecording

const seeds = [...Array(SEEDS).keys()]

export const endToEndLayer: Layer = {
  unreadable(unchecked) {
    const recording = completed(unchecked)
    return failoverShape(recording, '') ?? groupsShape(recording.cases.length)(recording, '')
  },
  replay(unchecked) {
    const recording = completed(unchecked)
    const results = recording.groups.map((group) => {
      const problemWith = (seed: number): string | undefined =>
        findGroupDifference(group, runGroup(recording, group, seed), recording.input.until)
      const problem = problemWith(0)
      const isDefault = !group.group && Object.keys(group.consumer).every((key) => key === 'group.protocol')
      return { problem, isDefault, agrees: !problem || seeds.slice(1).some((seed) => !problemWith(seed)) }
    })
    const withDefaults = results.filter(({ isDefault }) => isDefault)
    const others = results.filter(({ isDefault }) => !isDefault)
    return {
      what: 'cases',
      // Some recordings have only 2 groups.
      own: shareOf('groups', 0.5, results, ({ agrees }) => agrees),
      misses: results.flatMap(({ agrees, problem }, n) => (agrees ? [] : `group ${n + 1}: ${problem}`)),
      shares: [
        shareOf('groups with default settings', 0.95, withDefaults, ({ agrees }) => agrees),
        shareOf('groups with other settings', 0.88, others, ({ agrees }) => agrees),
        shareOf('groups on the first seed', 0.7, results, ({ problem }) => !problem),
        ...clusterShares(recording),
      ],
    }
  },
}

function clusterShares(recording: EndToEndRecording): AgreeingShare[] {
  const {
    cases,
    seen,
    input: { until, activeController },
  } = recording
  const timesOf = (setup: CaseSetup, seed: number): { fenced: number; resumed: number } => {
    const input = clusterInputOf(recording, setup, seed)
    const { trace } = runToEnd(simulateFailover(input, input.world.until))
    const event = eventsOfKind(trace, SESSION).find((each) => wordAt(trace, each, 'state') === 'fenced')
    const zero = faultTimeOf(setup)
    return {
      fenced: event === undefined ? until : timeOf(trace, event) - zero,
      resumed: (failoverRun(trace, input).longest?.to ?? 0) - zero,
    }
  }
  const [fencedAt] = seen.find(([, what]) => what === 'fenced') ?? [until]
  const producers = cases.filter(
    (setup) => activeController && Object.keys(setup.producer).length === 0 && setup.seen.gaps,
  )
  return [
    shareOf('times of fencing', 0.9, cases.slice(0, 1), (setup) =>
      seeds.some((seed) => isNear(fencedAt, timesOf(setup, seed).fenced, 100, 300)),
    ),
    shareOf('default producers on combined nodes', 0.9, producers, (setup) =>
      seeds.some((seed) => isNear(setup.seen.gaps?.[0][1] ?? until, timesOf(setup, seed).resumed, 500, 1200)),
    ),
  ]
}
