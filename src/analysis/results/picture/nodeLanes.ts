// The rows that "Each node" adds below a variant's picture: the lab's lanes by node, and below each node its own periods
// of the drawn timers.
//
// For example, the picture has 1 lane for the broker session, with the period that expires. Here, each broker has that
// lane, and the healthy ones show how far they stay from the limit. These lanes are pale and have no grip, because the
// picture has the strong period and the control.

import { groupBy } from '../../../base/core/groupBy.ts'
import type { Lane, LaneGroup } from '../../../base/core/lanes/lane.ts'
import { selectLanes } from '../../../base/core/lanes/selectLanes.ts'
import type { Timer, TimerPeriod } from '../../../base/core/timers.ts'
import type { Run } from '../run.ts'
import { withWaitColors } from '../waits/waitColors.ts'
import { checkLaneOf, checksIn } from './checkLanes.ts'
import { involvementOf } from './involvement.ts'
import { resultMarksOf } from './resultMarks.ts'
import { hasFailed, shownPeriodsOf } from './shownPeriods.ts'
import { timerLaneOf } from './timerLane.ts'

type NodeChoice = {
  /** The variant's lanes above the nodes. */
  readonly picture: readonly Lane[]
  /** The id of the question's measure. */
  readonly measure: string
  readonly allLanes: boolean
  /** The time in ms up to which the timers are drawn. */
  readonly at: number
}

/** The picture's lanes, followed by those of `byNode` and their timers. */
export function withNodeLanes(run: Run, variant: number, byNode: LaneGroup, choice: NodeChoice): LaneGroup {
  const { picture, measure, allLanes } = choice
  const { lanes } = withWaitColors(run, variant, byNode)
  const timers = nodeTimerLanesOf(run, variant, byNode, choice)
  const below = lanes
    .filter((lane) => allLanes || !repeatsResult(lane, measure))
    .flatMap((lane) => [lane, ...(timers.get(lane.id) ?? [])])
  const ids = [...picture, ...below].map(({ id }) => id)
  const added = [...lanes, ...[...timers.values()].flat()].map((lane): Lane => ({ ...lane, isUnfolded: true }))
  // Arrows name their destination by its index in `byNode`, so those lanes come first here.
  return selectLanes({ ...byNode, lanes: [...added, ...picture] }, ids, ids)
}

/** Whether a lane draws the result again: as its waits, or as a dot for each event that it counts. */
const repeatsResult = ({ id, role, measures, tracks }: Lane, measure: string): boolean =>
  role === 'summary'
    ? measures?.includes(measure) === true
    : id === measure && tracks.every(({ mark }) => mark === 'dot')

/** A period belongs to the node that runs it if several do, and otherwise to the one that it waits for. */
const nodeOf = ({ isPerNode }: Timer, { node, peer }: TimerPeriod, nodes: ReadonlySet<string | undefined>): string =>
  !(isPerNode && nodes.has(node)) && peer !== undefined && nodes.has(peer) ? peer : node

/** The lanes of each node's timers, by the id of the node's lane. */
function nodeTimerLanesOf(
  run: Run,
  variant: number,
  { lanes, periods = [] }: LaneGroup,
  { picture, measure, at }: NodeChoice,
): Map<string, Lane[]> {
  const nodes = new Set(lanes.map(({ node }) => node))
  const declared = run.model.timers?.(run.scenario, variant) ?? []
  const result = { ...resultMarksOf(run, variant, measure), ...involvementOf(run, variant, periods, measure) }
  const failures = periods.filter(hasFailed)
  const drawn = picture
    .flatMap((lane) => declared.find(({ id }) => id === lane.timer?.id) ?? [])
    .map(({ input: _, racesWith: __, ...timer }) => {
      const own = periods.filter((period) => period.timer === timer.id && period.armedAt <= run.traces[variant].until)
      return { timer, byNode: groupBy(own, (period) => nodeOf(timer, period, nodes)) }
    })
  const lanesBelow = ({ id, node }: Lane): Lane[] =>
    drawn.flatMap(({ timer, byNode }) => {
      const all = node === undefined ? undefined : byNode.get(node)
      if (!all) return []
      const shown = shownPeriodsOf(timer, all, result, failures)
      const checks = checksIn(run, variant, timer)?.all.filter((period) => period.node === node)
      const lane =
        checkLaneOf(timer, checks ?? [], at) ??
        timerLaneOf(run, variant, { timer, all, variantPeriods: periods, ...shown }, new Set(), at)
      return {
        ...lane,
        id: `${id} ${lane.id}`,
        about: `${all[0].node === node ? 'on' : 'for'} ${node}`,
        ...(lane.timer && { timer: { ...lane.timer, race: undefined } }),
      }
    })
  return new Map(lanes.map((lane) => [lane.id, lanesBelow(lane)]))
}
