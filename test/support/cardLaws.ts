// The laws of cards, links and activities, for random faults and instants. The test of each timed lab calls `cardLaws`.
// LAWS_SEED gives other faults. Times are in ms.

import { describe, expect, test } from 'vitest'
import { arrayOf } from '../../src/base/core/arrays.ts'
import { isEqual } from '../../src/base/core/isEqual.ts'
import { buildLanes } from '../../src/base/core/lanes/laneBuilder.ts'
import { memoizeByValue } from '../../src/base/core/memoize.ts'
import { scaleToInt, uniform } from '../../src/base/core/random.ts'
import { addFault } from '../../src/base/scenario/edit/edit.ts'
import { hostIdOf, isLasting, listFaultSubjects, subjectIdOf } from '../../src/base/scenario/faultSubjects.ts'
import type { Fault } from '../../src/base/scenario/faults.ts'
import { labOf, partOf } from '../../src/base/scenario/labs.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { worldOf } from '../../src/base/scenario/variantWorld.ts'
import { buildCluster } from '../../src/drawing/cluster/build.ts'
import type { Card, RunningTimer } from '../../src/drawing/cluster/card.ts'
import type { ClusterHistory, ClusterNode } from '../../src/drawing/cluster/cluster.ts'
import { recoveriesUpTo } from '../../src/drawing/cluster/live/phases.ts'
import { SEED } from './propertySeed.ts'
import { linkFailuresTo } from './reproduction.ts'
import { runOf } from './run.ts'
import { sampledRuns } from './sample.ts'

export type LawOptions = {
  /** The length of a run. Its faults start in the first half. By default, 60 s. */
  readonly until?: number
  /** The number of cases, which take the variants in turn. Each has 2 runs. By default, 6. */
  readonly cases?: number
  /** The kinds of fault. By default, the usual ones of the fault menu. */
  readonly kinds?: readonly string[]
  /** False for a run that is reduced or skips time. Its past may depend on later events. */
  readonly isExact?: boolean
}

/** Runs a scenario to its own end, and builds the cluster of a variant. */
export function clusterIn(scenario: Scenario, variant = 0): ClusterHistory {
  const run = runOf(scenario)
  const { builder } = partOf(scenario.lab, 'engine').lanes(run.traces[variant], run.model.compile(scenario, variant))
  return buildCluster(run, variant, buildLanes(builder))
}

type Case = {
  readonly scenario: Scenario
  readonly cluster: ClusterHistory
  /** Ascending. */
  readonly instants: readonly number[]
  /** A scenario that differs only after `forkAt`. */
  readonly fork: Scenario
  readonly forkAt: number
}

export function caseOf(base: Scenario, name: string, n: number, { until = 60_000, kinds }: LawOptions): Case {
  let draws = 0
  const between = (from: number, to: number): number =>
    Math.floor(from) + scaleToInt(uniform(SEED, name, `case ${n}`, draws++), to - from)
  const choices = listFaultSubjects(base).flatMap((subject) =>
    subject.kinds
      .filter((kind) => kinds?.includes(kind) ?? labOf(base).faults[kind].usual)
      .map((kind) => ({ kind, node: 0, ...subject.fields, on: true })),
  )
  const endAfter = (fault: Fault, at: number): Fault =>
    isLasting(base, fault) ? { ...fault, until: between(at + 1, at + until / 2) } : fault
  const faultAt = (at: number): Fault => {
    const fault = { ...choices[between(0, choices.length)], at }
    return between(0, 2) ? endAfter(fault, at) : fault
  }
  const withFaults = (faults: Fault[], length: number): Scenario =>
    faults.reduce(addFault, { ...base, variants: [base.variants[n % base.variants.length]], until: length })

  const faults = arrayOf(between(1, 3), () => faultAt(between(until / 50, until / 2)))
  const forkAt = between(faults[0].at, 0.9 * until)
  const kept = faults.filter(({ at }) => at <= forkAt)
  const otherEnds = kept.map((fault) => ((fault.until ?? Infinity) > forkAt ? endAfter(fault, forkAt) : fault))
  const added = arrayOf(between(0, 2), () => faultAt(between(forkAt + 1, forkAt + until / 20)))
  const fork = withFaults([...otherEnds, ...added], between(0, 3) ? between(forkAt + 1, until) : forkAt + 1)

  const scenario = withFaults(faults, until)
  const cluster = clusterIn(scenario)
  // Most states last only for a few round trips after a fault, a repair or an expiry.
  const expiries = cluster.timers.flatMap(({ isInterval, periods }) =>
    isInterval ? [] : periods.filter(({ end }) => end === 'expired').slice(0, 3),
  )
  const events = [...faults.flatMap(({ at, until = at }) => [at, until]), ...expiries.map(({ endedAt }) => endedAt)]
  const instants = [
    0,
    forkAt,
    ...arrayOf(60, () => between(0, until)),
    ...events.flatMap((at) => [at - 1, at, at + between(1, 20), at + between(20, 300)]),
  ]
  return { scenario, cluster, fork, forkAt, instants: instants.filter((at) => at < until).sort((a, b) => a - b) }
}

/** `expect` is slow, so it only reports a difference. */
function expectSame(actual: unknown, expected: unknown, message: string): void {
  if (!isEqual(actual, expected)) expect(actual, message).toEqual(expected)
}

function showsOnlyThePresent({ cluster, instants, fork, forkAt }: Case): void {
  const other = clusterIn(fork)
  // In a large system, a later fault can give a node its own card. Only the activities can then be compared.
  const hasSameCards = isEqual(...[cluster, other].map(({ nodes }) => nodes.map(({ name }) => name)))
  const pictureOf = ({ nodes, links, activities }: ClusterHistory, at: number) =>
    Object.fromEntries([
      ...(hasSameCards ? nodes.map((node) => [node.name, node.cardAt(at)]) : []),
      ...(hasSameCards ? links.map((link) => [link.ends.join(' to '), link.stateAt(at)]) : []),
      ...activities.map((activity) => [activity.name, activity.stateAt(at)]),
    ])
  for (const at of instants.filter((each) => each <= forkAt))
    expectSame(
      pictureOf(other, at),
      pictureOf(cluster, at),
      `at ${at} ms, against ${JSON.stringify(fork.world.faults)}`,
    )
}

const formOf = ({ sections }: Card) =>
  sections.map(({ peer, heading, rows }) => [peer, !!heading, rows.map(({ kind, isDetail }) => [kind, isDetail])])

function keepsItsForm({ cluster, instants }: Case): void {
  for (const node of cluster.nodes)
    for (const at of instants) expectSame(formOf(node.cardAt(at)), formOf(node.cardAt(0)), `${node.name} at ${at} ms`)
}

const timersOn = ({ sections }: Card): (RunningTimer | undefined)[] =>
  sections.flatMap(({ rows }) => rows.filter(({ kind }) => kind === 'timer').map(({ running }) => running))

const isSameTimer = (a: RunningTimer, b: RunningTimer): boolean =>
  a.id === b.id && a.node === b.node && a.peer === b.peer

function countsDown({ cluster, instants }: Case): void {
  const runsAt = (timer: RunningTimer, at: number): boolean =>
    cluster
      .runningAt(at, { ids: [timer.id] })
      .some((each) => isSameTimer(each, timer) && each.deadline === timer.deadline)
  for (const node of cluster.nodes) {
    const shown = instants.map((at) => timersOn(node.cardAt(at)))
    for (const [n, at] of instants.entries())
      for (const [place, timer] of shown[n].entries()) {
        if (!timer) continue
        const before = shown[n - 1]?.[place]
        const where = `${node.name} at ${at} ms has ${JSON.stringify(timer)} after ${JSON.stringify(before)}`
        expectSame(timer.armedAt <= at && timer.armedAt <= timer.deadline, true, `It is armed: ${where}`)
        if (before && isSameTimer(before, timer) && timer.deadline > before.deadline)
          expectSame(runsAt(before, at), false, `The earlier period has ended: ${where}`)
      }
  }
}

function listsItsChanges({ cluster, instants }: Case): void {
  for (const activity of cluster.activities) {
    const changes = activity.changes()
    expectSame(
      changes,
      changes.toSorted((a, b) => a - b),
      `${activity.name} is in order`,
    )
    const partAt = (at: number) => {
      const { label, wait } = activity.stateAt(at)
      return { label, since: wait?.since, timer: wait?.timer?.id }
    }
    for (const at of [...instants, ...changes.slice(0, 200).map((each) => Math.max(0, each - 1))]) {
      const last = Math.max(0, changes.findLast((each) => each <= at) ?? 0)
      expectSame(partAt(at), partAt(last), `${activity.name} at ${at} ms, and at its last change at ${last} ms`)
      expectSame((partAt(at).since ?? at) <= at, true, `The wait of ${activity.name} has begun at ${at} ms`)
    }
  }
}

/** The measure that is the longest wait of an activity, by the lab and the activity's name. */
const waitMeasures = {
  failover: { Writes: 'outage', Reads: 'readGap' },
  groups: { Reads: 'unread' },
  requests: { Writes: 'slowest' },
  quorum: { Leader: 'leaderless' },
}

function reportsMeasuredWaits({ scenario, cluster }: Case): void {
  const { readings, until } = runOf(scenario)
  for (const activity of cluster.activities) {
    const reading = readings[0][waitMeasures[scenario.lab]?.[activity.name]]
    const waits = recoveriesUpTo([activity], until).map(({ waited }) => waited)
    const { wait, tone } = activity.stateAt(until)
    if (!reading || waits.length === 0 || wait || tone === 'failed' || reading.atLeast) continue
    // The time without a leader is the sum of the quorum's gaps.
    const shownMs = scenario.lab === 'quorum' ? waits.reduce((sum, each) => sum + each) : Math.max(...waits)
    expectSame(shownMs, reading.value, `${activity.name} with ${JSON.stringify(scenario.world.faults)}`)
  }
}

/** A fault of a zone or of the cluster can affect any node that can fail. A controller can run on any host. */
function canAffect(scenario: Scenario, fault: Fault, node: ClusterNode): boolean {
  const own = [node, ...(node.members ?? [])].flatMap(({ site }) => site?.subjects ?? [])
  if (subjectIdOf(scenario, fault) !== hostIdOf(scenario, fault.node)) return own.length > 0
  return node.place === 'top' || [fault.node, fault.peer].some((host) => own.includes(hostIdOf(scenario, host)))
}

function isRedOnlyWithFault({ scenario, cluster, instants }: Case): void {
  for (const node of cluster.nodes) {
    const faults = worldOf(scenario, 0).faults.filter((fault) => fault.on && canAffect(scenario, fault, node))
    for (const at of instants.filter((each) => faults.every((fault) => each < fault.at)))
      expectSame(node.cardAt(at).fault, undefined, `${node.name} at ${at} ms`)
  }
}

/** Declares the tests. Each case adds 1 or 2 faults to 1 variant of `base`. */
export function cardLaws(name: string, base: Scenario, options: LawOptions = {}): void {
  const { cases = 6, isExact = true } = options
  const nthCase = memoizeByValue((n: number) => caseOf(base, name, n, options))
  const law = (title: string, check: (each: Case) => void): void =>
    test(title, () => {
      for (const each of arrayOf(sampledRuns(cases), nthCase))
        try {
          check(each)
        } catch (error) {
          linkFailuresTo(each.scenario)
          throw error
        }
    })
  describe(`the cards of ${name}`, () => {
    if (isExact) law('have nothing from a later event', showsOnlyThePresent)
    law('keep their sections and rows', keepsItsForm)
    law('start a timer again only after its period has ended', countsDown)
    law('have activities that list each change', listsItsChanges)
    law('give a wait the figure that the result has', reportsMeasuredWaits)
    law('are red only with a fault', isRedOnlyWithFault)
  })
}
