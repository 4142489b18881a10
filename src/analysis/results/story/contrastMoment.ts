// Finds the moment at which the state machines of two clients are best compared. Times are in ms.
//
// At the end of their stories, two clients look alike, because both have given up or both are connected. They differ while
// a timeout runs that only one of them acts on. If a request times out from 2 s to 32 s in Kafka 0.9, and Kafka 0.8.2 waits
// until 929 s, the moment is at 26 s.

import { memoize } from '../../../base/core/memoize.ts'
import type { Range } from '../../../base/core/range.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import { chooseMainMeasure } from '../mainMeasure.ts'
import type { Compared } from '../result.ts'
import { machinesIn } from '../shownMachine.ts'
import type { ShownRun } from '../view.ts'
import { storyIn } from './story.ts'

/** The share of its limit that the timeout has used at that moment. */
const USED_SHARE = 0.8
/** Two timeouts that expire within this share of their length are the same one. */
const SAME_SHARE = 0.02

/** Returns whether Cluster draws the state machines of a run, which it does on the card of a single client. */
export function hasMachinesInCluster(run: ShownRun): boolean {
  const machines = machinesIn(run, 0)
  return machines.length > 0 && machines.every(({ isConnection }) => isConnection)
}

/**
 * Returns a moment shortly before the last timeout of the story that gets there first. Timeouts that both stories have do
 * not count. Without such a timeout, it is between the outcomes of the stories. Undefined if Cluster draws no state machines.
 */
export const contrastMomentOf = (run: ShownRun, compared: Compared): number | undefined => momentsOf(run)(compared)

const momentsOf = memoize((run: ShownRun) => memoize((compared: Compared) => findMoment(run, compared)))

function findMoment(run: ShownRun, compared: Compared): number | undefined {
  if (!hasMachinesInCluster(run)) return undefined
  const stories = compared.filter((variant) => variant !== undefined).map((each) => timeoutsOf(run, each))
  const lastOwnTimeouts = stories
    .map((timeouts) => {
      const others = stories.filter((other) => other !== timeouts).flat()
      return timeouts.findLast((timeout) => !others.some((other) => isSameTimeout(timeout, other)))
    })
    .filter((timeout) => timeout !== undefined)
  const first = lastOwnTimeouts.sort((a, b) => a.to - b.to).at(0)
  return first ? Math.floor(first.from + USED_SHARE * (first.to - first.from)) : betweenOutcomes(run, compared)
}

/** Returns a moment at which one client is done and the other still waits. Undefined for a count, which shows at the end. */
function betweenOutcomes(run: ShownRun, compared: Compared): number | undefined {
  const isCount = labOf(run.scenario).measures[chooseMainMeasure(run)].unit === 'count'
  if (isCount || compared[1] === undefined) return undefined
  const [first, second] = [compared[0], compared[1]].map((each) => storyIn(run, each).outcome?.at ?? run.until)
  return first === second ? undefined : Math.floor((first + second) / 2)
}

const isSameTimeout = (a: Range, b: Range): boolean => Math.abs(a.to - b.to) <= SAME_SHARE * (a.to - a.from)

/** Returns the periods of the timeouts that expire in a variant's story, in order. */
function timeoutsOf(run: ShownRun, variant: number): Range[] {
  const expiries = storyIn(run, variant).steps.filter(({ role, event }) => role === 'expiry' && event >= 0)
  const { periods = [] } = run.variants[variant].group
  return expiries
    .map(({ event }) => periods.find(({ end, endEvent }) => end === 'expired' && endEvent === event))
    .filter((period) => period !== undefined)
    .map(({ armedAt, deadline }) => ({ from: armedAt, to: deadline }))
}
