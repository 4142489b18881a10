// Builds the lanes that the option "Each node" adds below a variant's picture: the lab's lane for each node, and below
// it that node's own periods of the picture's timers.
//
// For example, the picture has one lane for the broker session, with the period that expires. Here, each broker has that
// lane, and the healthy ones show how far they stay from the limit. These lanes are pale and cannot be dragged, because
// the picture already highlights the period that matters, and has the grip that changes the timer.

import { groupBy } from '../../../base/core/groupBy.ts'
import type { Lane, LaneGroup } from '../../../base/core/lanes/lane.ts'
import { selectLanes } from '../../../base/core/lanes/selectLanes.ts'
import type { Timer, TimerPeriod } from '../../../base/core/timers.ts'
import type { Run } from '../run.ts'
import { withWaitColors } from '../waits/waitColors.ts'
import { checkLaneOf, checksIn } from './checkLanes.ts'
import { involvementOf } from './involvement.ts'
import { resultMarksOf } from './resultMarks.ts'
import { chooseShownPeriods, hasFailedConnection } from './shownPeriods.ts'
import { timerLaneOf } from './timerLane.ts'

type NodeChoice = {
  /** The variant's lanes above the nodes. */
  readonly pictureLanes: readonly Lane[]
  /** The id of the measure that the picture is about. */
  readonly measureId: string
  /** Whether to keep the lanes that only repeat the result. */
  readonly allLanes: boolean
  /** The time up to which the timers are drawn. */
  readonly shownUntilMs: number
}

/** Returns the picture's lanes, followed by each lane of `labGroup` with the timers of its node. */
export function withNodeLanes(run: Run, variant: number, labGroup: LaneGroup, choice: NodeChoice): LaneGroup {
  const { pictureLanes, measureId, allLanes } = choice
  const labLanes = withWaitColors(run, variant, labGroup).lanes
  const timerLanesByLaneId = buildTimerLanes(run, variant, labGroup, choice)

  const orderedLanes = [...pictureLanes]
  for (const lane of labLanes) {
    if (!allLanes && repeatsResult(lane, measureId)) continue
    orderedLanes.push(lane, ...(timerLanesByLaneId.get(lane.id) ?? []))
  }
  const orderedIds = orderedLanes.map(({ id }) => id)

  const timerLanes = [...timerLanesByLaneId.values()].flat()
  // `isUnfolded` marks the lanes that an option has added below the picture.
  const addedLanes = [...labLanes, ...timerLanes].map((lane): Lane => ({ ...lane, isUnfolded: true }))
  // Arrows name their destination by its index in `labGroup`, so those lanes come first. `selectLanes` then reorders
  // them, and corrects the indexes. Its last argument names the lanes that keep their details, which here are all of
  // them.
  return selectLanes({ ...labGroup, lanes: [...addedLanes, ...pictureLanes] }, orderedIds, orderedIds)
}

/** Returns whether a lane draws the result again: as its waits, or as a dot for each event that it counts. */
function repeatsResult({ id, role, measures = [], tracks }: Lane, measureId: string): boolean {
  if (role === 'summary') return measures.includes(measureId)
  return id === measureId && tracks.every(({ mark }) => mark === 'dot')
}

/** Returns the lanes of each node's timers, by the id of the node's lane. */
function buildTimerLanes(run: Run, variant: number, labGroup: LaneGroup, choice: NodeChoice): Map<string, Lane[]> {
  const { lanes: labLanes, periods: variantPeriods = [] } = labGroup
  const { pictureLanes, measureId, shownUntilMs } = choice
  // The periods to draw depend on when the result happens, and on which periods lead to it.
  const result = {
    ...resultMarksOf(run, variant, measureId),
    ...involvementOf(run, variant, variantPeriods, measureId),
  }
  const failedConnections = variantPeriods.filter(hasFailedConnection)

  function buildPaleLane(timer: Timer, node: string, periodsOfNode: readonly TimerPeriod[]): Lane {
    // A timer that checks something at each expiry has a special lane.
    const checks = checksIn(run, variant, timer)?.all.filter((period) => period.node === node)
    const checkLane = checkLaneOf(timer, checks ?? [], shownUntilMs)
    if (checkLane) return checkLane
    const drawnPeriods = chooseShownPeriods(timer, periodsOfNode, result, failedConnections)
    const drawnTimer = { timer, all: periodsOfNode, variantPeriods, ...drawnPeriods }
    // The set would have the periods to draw in full color. It is empty, so all are pale.
    return timerLaneOf(run, variant, drawnTimer, new Set(), shownUntilMs)
  }

  const nodesWithLane = new Set(labLanes.map(({ node }) => node))
  const runEndAt = run.traces[variant].until
  const timers = listPictureTimers(run, variant, pictureLanes).map((timer) => {
    const periods = variantPeriods.filter((period) => period.timer === timer.id && period.armedAt <= runEndAt)
    return { timer, periodsByNode: groupBy(periods, (period) => chooseNode(timer, period, nodesWithLane)) }
  })

  const timerLanesByLaneId = new Map<string, Lane[]>()
  for (const { id: laneId, node } of labLanes) {
    if (node === undefined) continue
    const timerLanes: Lane[] = []
    for (const { timer, periodsByNode } of timers) {
      const periods = periodsByNode.get(node)
      if (!periods) continue
      // The timer either runs on this node, or runs elsewhere and waits for it.
      const subtitle = periods[0].node === node ? `on ${node}` : `for ${node}`
      timerLanes.push(placeBelow(laneId, buildPaleLane(timer, node, periods), subtitle))
    }
    timerLanesByLaneId.set(laneId, timerLanes)
  }
  return timerLanesByLaneId
}

/**
 * Returns the timers that have a lane in the picture. They lose their `input`, so that their lanes get no grip, and
 * `racesWith`, which asks for a row with the awaited request.
 */
function listPictureTimers(run: Run, variant: number, pictureLanes: readonly Lane[]): Timer[] {
  const allTimers = run.model.timers?.(run.scenario, variant) ?? []
  return pictureLanes
    .map((lane) => allTimers.find(({ id }) => id === lane.timer?.id))
    .filter((timer) => timer !== undefined)
    .map(({ input: _input, racesWith: _racesWith, ...timer }) => timer)
}

/** Returns the node below which a period is drawn: the one that runs it if several do, or else the one that it waits for. */
function chooseNode(timer: Timer, { node, peer }: TimerPeriod, nodesWithLane: ReadonlySet<string | undefined>): string {
  if (timer.isPerNode && nodesWithLane.has(node)) return node
  if (peer !== undefined && nodesWithLane.has(peer)) return peer
  return node
}

/** Returns a timer's lane with an id of its own, and without its race, which is the row for the awaited request. */
function placeBelow(nodeLaneId: string, timerLane: Lane, subtitle: string): Lane {
  const lane = { ...timerLane, id: `${nodeLaneId} ${timerLane.id}`, about: subtitle }
  if (!lane.timer) return lane
  return { ...lane, timer: { ...lane.timer, race: undefined } }
}
