// Builds the lanes that the option "Each node" adds below a variant's picture: for each node its state, and below that its
// own periods of the picture's timers.
//
// For example, the picture has one lane for the broker session, with the period that expires. Here, each broker has that
// lane, and the healthy ones show how far they stay from the limit. These lanes are pale and cannot be dragged, because
// the picture already highlights the period that matters, and has the grip that changes the timer.

import { groupBy } from '../../../base/core/groupBy.ts'
import { type Lane, type LaneGroup, type NodeLane, tones } from '../../../base/core/lanes/lane.ts'
import { memoize } from '../../../base/core/memoize.ts'
import { capitalize, formatCount } from '../../../base/core/text/grammar.ts'
import type { Timer, TimerPeriod } from '../../../base/core/timers.ts'
import type { Trace } from '../../../base/core/trace/trace.ts'
import type { Run } from '../run.ts'
import { checkLaneOf, checksIn } from './checkLanes.ts'
import { involvementOf } from './involvement.ts'
import { resultMarksOf } from './resultMarks.ts'
import { chooseShownPeriods, hasFailedConnection } from './shownPeriods.ts'
import { timerLaneOf } from './timerLane.ts'

/** This bounds the height of the canvas. A group can have hundreds of consumers. */
export const MAX_NODES = 20

/**
 * Returns the lanes of a variant's nodes. `picture` has its periods and the lanes above, which are about the measure
 * `measureId`. The timers are drawn up to `shownUntilMs`.
 */
export function nodeLanesOf(
  run: Run,
  variant: number,
  picture: LaneGroup,
  measureId: string,
  shownUntilMs: number,
): Lane[] {
  const trace = run.traces[variant]
  const { periods: variantPeriods = [] } = picture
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

  const states = readStatesOnce(trace, run, variant, picture.partition)
  const nodeNames = new Set(states.map(({ node }) => node))
  const timers = listPictureTimers(run, variant, picture.lanes).map((timer) => {
    const periods = variantPeriods.filter((period) => period.timer === timer.id && period.armedAt <= trace.until)
    return { timer, periodsByNode: groupBy(periods, (period) => chooseNode(timer, period, nodeNames)) }
  })

  const lanes: Lane[] = []
  for (const state of chooseDrawnStates(states)) {
    const { node } = state
    lanes.push({ ...state, kind: 'state', name: nameLane(state), isUnfolded: true })
    for (const { timer, periodsByNode } of timers) {
      const periods = periodsByNode.get(node)
      if (!periods) continue
      // The timer either runs on this node, or runs elsewhere and waits for it.
      const subtitle = periods[0].node === node ? `on ${node}` : `for ${node}`
      lanes.push(placeBelow(state.id, buildPaleLane(timer, node, periods), subtitle))
    }
  }
  if (states.length > MAX_NODES) lanes.push(describeOmittedNodes(states.length - MAX_NODES))
  return lanes
}

const readStatesOnce = memoize(
  (trace: Trace, { model, scenario }: Run, variant: number, partition: number | undefined) =>
    model.nodeStates?.(trace, scenario, variant, partition) ?? [],
)

/** Returns the nodes that get lanes, in their order. If there are too many, those with a fault are chosen first. */
function chooseDrawnStates(states: readonly NodeLane[]): NodeLane[] {
  const hasFault = ({ tracks }: NodeLane): boolean => tracks.some(({ tone }) => tone.includes(tones.indexOf('fault')))
  const byImportance = new Set([...states.filter(hasFault), ...states])
  const chosen = [...byImportance].slice(0, MAX_NODES)
  return states.filter((state) => chosen.includes(state))
}

/** Returns `Broker 1` for `broker 1`. A name that is not the node's id, such as `n1` or that of a host, keeps its spelling. */
const nameLane = ({ id, node }: NodeLane): string => (node === id ? capitalize(node) : node)

function describeOmittedNodes(count: number): Lane {
  const placeholder = `${formatCount(count, 'node')} without a lane`
  return { id: 'other nodes', name: 'Other nodes', about: '', labels: [], tracks: [], isUnfolded: true, placeholder }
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
function chooseNode(timer: Timer, { node, peer }: TimerPeriod, nodesWithLane: ReadonlySet<string>): string {
  if (timer.isPerNode && nodesWithLane.has(node)) return node
  if (peer !== undefined && nodesWithLane.has(peer)) return peer
  return node
}

/** Returns a timer's lane with an id of its own, and without its race, which is the row for the awaited request. */
function placeBelow(nodeLaneId: string, timerLane: Lane, subtitle: string): Lane {
  const lane: Lane = { ...timerLane, id: `${nodeLaneId} ${timerLane.id}`, about: subtitle, isUnfolded: true }
  if (!lane.timer) return lane
  return { ...lane, timer: { ...lane.timer, race: undefined } }
}
