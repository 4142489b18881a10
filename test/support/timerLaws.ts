// The laws of timers, of their periods and of the lane of state. The test of each timed lab calls them.

import { expect } from 'vitest'
import { type Run, waitsIn } from '../../src/analysis/results/run.ts'
import { runScenario } from '../../src/analysis/results/runScenario.ts'
import type { WaitPart } from '../../src/analysis/results/waits/wait.ts'
import { waitContextOf } from '../../src/analysis/results/waits/waitContext.ts'
import { findPartEnds, isTimed } from '../../src/analysis/results/waits/waitEnds.ts'
import type { LaneGroup } from '../../src/base/core/lanes/lane.ts'
import { buildLanes } from '../../src/base/core/lanes/laneBuilder.ts'
import type { TimerPeriod } from '../../src/base/core/timers.ts'
import { type EventIndex, ruleOf, timeOf } from '../../src/base/core/trace/trace.ts'
import { inputOf } from '../../src/base/scenario/inputs/inputs.ts'
import { partOf } from '../../src/base/scenario/labs.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { buildCluster } from '../../src/drawing/cluster/build.ts'
import { processesOf } from '../../src/drawing/messages/history.ts'
import { isExpiryIn } from './expiries.ts'
import { labs } from './labs.ts'
import { ordinaryCases } from './ordinaryScenarios.ts'
import { hasDeclaredLength } from './periodLengths.ts'
import { linkFailuresTo } from './reproduction.ts'
import { resultChainOf } from './resultChain.ts'
import { sampledInputs, sampledRuns } from './sample.ts'

/** The presets of a lab and `count` generated scenarios, each with a name, for `test.each`. */
export function timerCases(lab: string, count = 20): [string, Scenario][] {
  const presets = labs.flatMap((each) => each.presets).filter(({ scenario }) => scenario.lab === lab)
  return [
    ...sampledInputs(presets).map(({ id, revision, scenario }) => [`${id} ${revision}`, scenario]),
    ...ordinaryCases(sampledRuns(count), lab),
  ]
}

/** Runs a scenario, and checks the lanes that the worker builds for each variant. */
export function expectTimerLaws(scenario: Scenario): { run: Run; groups: LaneGroup[] } {
  linkFailuresTo(scenario)
  const run = runScenario(scenario)
  const groups = run.traces.map((trace, variant) =>
    buildLanes(partOf(scenario.lab, 'engine').lanes(trace, run.model.compile(scenario, variant)).builder),
  )
  for (const [variant, group] of groups.entries()) {
    const broken = [...brokenTimerLaws(run, variant, group), ...wrongLengths(run, variant, group)]
    expect.soft(broken.slice(0, 3), `variant ${variant + 1}`).toEqual([])
  }
  return { run, groups }
}

export const brokenTimerLaws = (run: Run, variant: number, group: LaneGroup): string[] => [
  ...brokenTimers(run, variant),
  ...brokenPeriods(run, variant, group),
  ...missingExpiries(run, variant, group.periods),
  ...brokenState(group),
]

const violations = (subject: unknown, laws: Record<string, boolean>): string[] =>
  Object.entries(laws).flatMap(([law, holds]) => (holds ? [] : `expected that ${law}: ${JSON.stringify(subject)}`))

function brokenTimers({ model, scenario }: Run, variant: number): string[] {
  const [first, timers] = [0, variant].map((each) => model.timers(scenario, each))
  return timers.flatMap((timer, n) =>
    violations(timer, {
      'all variants have it': first.length === timers.length && first[n].id === timer.id,
      'its id is unique': timers.findIndex(({ id }) => id === timer.id) === n,
      'its input exists': !timer.input || !!timer.absence || !!inputOf(scenario, timer.input),
    }),
  )
}

function brokenPeriods(run: Run, variant: number, group: LaneGroup): string[] {
  const trace = run.traces[variant]
  const timers = run.model.timers(run.scenario, variant)
  const names = buildCluster(run, variant, group).nodes.flatMap((node) => [node.name, ...processesOf(node)])
  return group.periods.flatMap((period, n, all) => {
    const { timer, node, armedAt, deadline, endedAt, end, armedEvent, endEvent, routine } = period
    return violations(period, {
      'the variant has its timer': timers.some(({ id, absence }) => id === timer && !absence),
      'the cluster has its node': names.includes(node),
      'it is in order': n === 0 || all[n - 1].armedAt <= armedAt,
      'it has a length': armedAt <= deadline && Number.isFinite(deadline - armedAt),
      'it ends within the run': armedAt <= endedAt && endedAt <= trace.until,
      'it does not expire early': end !== 'expired' || endedAt >= deadline,
      'it runs until the end': end !== 'running' || endedAt === trace.until,
      'its events exist': [armedEvent, endEvent].every((event) => event >= -1 && event < trace.eventCount),
      'its routine comes first': !routine || (routine.from <= armedAt && routine.every >= 0),
    })
  })
}

function wrongLengths(run: Run, variant: number, { periods }: LaneGroup): string[] {
  const timers = new Map(run.model.timers(run.scenario, variant).map((timer) => [timer.id, timer]))
  return periods.flatMap((period) =>
    violations(period, {
      'its length follows from its input, formula and jitter':
        hasDeclaredLength(run, variant, timers.get(period.timer), period) !== false,
    }),
  )
}

function missingExpiries(run: Run, variant: number, periods: readonly TimerPeriod[]): string[] {
  const trace = run.traces[variant]
  const timers = run.model.timers(run.scenario, variant)
  const expired = periods.filter(({ end }) => end === 'expired')
  const hasKey = ({ timer }: TimerPeriod, key: string): boolean =>
    timers.some(({ id, input, otherKeys = [] }) => id === timer && [input, ...otherKeys].includes(key))
  const expiresAt = (at: number, event: EventIndex, key: string): boolean =>
    expired.some(
      (each) =>
        (event >= 0 && each.endEvent === event) ||
        (hasKey(each, key) && (each.routine?.from ?? each.deadline) <= at && at <= each.endedAt),
    )
  // A part can end before its backoff does, if the wait gets another reason. A part that waits for a retransmission
  // goes on until the response. So these parts only share time with a period that expires.
  const meetsInterval = ({ from, to, tone, rule }: WaitPart): boolean =>
    expired.some(
      (each) =>
        (each.timer === 'retransmission'
          ? rule.id === 'data-retransmitted'
          : tone === 'backoff' && hasKey(each, rule.setting)) &&
        (each.routine?.from ?? each.armedAt) < to &&
        from < each.endedAt,
    )
  const events = [...resultChainOf(run, variant)].filter((event) => isExpiryIn[run.scenario.lab](trace, event))
  const parts = waitsIn(run, variant)
    .flatMap((wait) => findPartEnds(wait, { ...waitContextOf(run, variant), faults: [] }))
    .filter(isTimed)
  return [
    ...events.flatMap((event) => {
      const [at, rule] = [timeOf(trace, event), ruleOf(trace, event)]
      return violations({ event, at, rule }, { 'a period expires with this event': expiresAt(at, event, rule.setting) })
    }),
    ...parts.flatMap((part) =>
      violations(part, {
        'a period expires with this part': expiresAt(part.to, part.event, part.rule.setting) || meetsInterval(part),
      }),
    ),
  ]
}

function brokenState({ state }: LaneGroup): string[] {
  const rows = state.tracks.filter(({ mark }) => mark === 'span')
  return violations(state.name, {
    'its id is state': state.id === 'state',
    'it has 1 row, or up to 5 with names': rows.length === 1 || (rows.length <= 5 && rows.every(({ name }) => name)),
    'its spans do not overlap': rows.every(({ from, to }) =>
      from.every((at, i) => at <= to[i] && at >= (to[i - 1] ?? 0)),
    ),
  })
}
