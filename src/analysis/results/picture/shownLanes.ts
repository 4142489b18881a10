// Chooses which of a lab's own lanes are visible, such as those of its brokers and clients.
//
// Only the open variants have lanes, and they all have the same ones, so that the user can compare them. A "detail" lane
// is hidden unless the user asks for all lanes. If the user selects an event that is hidden, such as one of a third
// variant, that variant and the event's lane are "revealed". A lane group has the lanes of one variant.

import { innerLanesOf } from '../../../base/core/lanes/innerLanes.ts'
import type { Lane, LaneGroup, Track } from '../../../base/core/lanes/lane.ts'
import { selectLanes } from '../../../base/core/lanes/selectLanes.ts'
import type { EventIndex } from '../../../base/core/trace/trace.ts'
import type { Compared, EventRef } from '../result.ts'

/** A lane that summarizes many inner lanes, and that the user has expanded: its id, and the first inner lane to show. */
export type ExpandedLane = { readonly lane: string; readonly first: number }

/** A variant that was opened to show a selected event, and the ids of the detail lanes that this needed. */
export type Revealed = { readonly variant: number; readonly lanes: readonly string[] }

export type LaneChoice = {
  /** The indexes of the open variants. */
  readonly open: readonly (number | undefined)[]
  /** The ids of the headline's measures. The lanes that draw them come first. */
  readonly measures: readonly string[]
  /** Whether the detail lanes are visible too. */
  readonly allLanes: boolean
  readonly revealed: readonly Revealed[]
  readonly opened: ExpandedLane | undefined
}

/** Returns the visible lanes of each variant. `groups` has all lanes. */
export function shownLanes(groups: readonly LaneGroup[], choice: LaneChoice): LaneGroup[] {
  const openVariants = listOpenVariants(choice)
  const openGroups = groups.filter((_, variant) => openVariants.includes(variant))
  const mainIds = collectMainLaneIds(openGroups, choice.measures)
  return withEqualScales(groups).map((group, variant) => {
    if (!openVariants.includes(variant)) return { ...group, lanes: [] }
    return selectVisibleLanes(group, variant, mainIds, choice)
  })
}

/** Returns the indexes of the variants that have lanes: the open ones and the revealed ones. */
export function listOpenVariants({ open, revealed }: LaneChoice): number[] {
  const variants = new Set([...open, ...revealed.map(({ variant }) => variant)])
  return [...variants].filter((variant) => variant !== undefined)
}

/** Returns the ids of the lanes that play a part in any of the open variants. */
function collectMainLaneIds(openGroups: readonly LaneGroup[], measureIds: readonly string[]): Set<string> {
  const lanes = openGroups.flatMap((group) => group.lanes)
  const mainLanes = lanes.filter((lane) => lane.role !== 'detail' || drawsAnyMeasure(lane, measureIds))
  return new Set(listIds(mainLanes))
}

function selectVisibleLanes(
  group: LaneGroup,
  variant: number,
  mainIds: ReadonlySet<string>,
  { measures, allLanes, revealed, opened }: LaneChoice,
): LaneGroup {
  const revealedIds = revealed.filter((entry) => entry.variant === variant).flatMap((entry) => entry.lanes)
  // These lanes are visible even if they are details, and `selectLanes` also keeps their detail tracks.
  const detailedIds = allLanes ? listIds(group.lanes) : revealedIds
  const resultLanes = group.lanes.filter((lane) => drawsAnyMeasure(lane, measures))
  const visibleLanes = group.lanes.filter(({ id }) => mainIds.has(id) || detailedIds.includes(id))
  // A lane that is in both lists keeps its first place.
  const visibleGroup = selectLanes(group, listIds([...resultLanes, ...visibleLanes]), detailedIds)
  return opened ? withInnerLanes(visibleGroup, opened) : visibleGroup
}

const listIds = (lanes: readonly Lane[]): string[] => lanes.map(({ id }) => id)

const drawsAnyMeasure = (lane: Lane, measureIds: readonly string[]): boolean =>
  measureIds.some((id) => lane.measures?.includes(id))

/** Gives the curves of all variants the scale of the highest one. A curve is a track with values. */
function withEqualScales(groups: readonly LaneGroup[]): readonly LaneGroup[] {
  const allTracks = groups.flatMap((group) => group.lanes).flatMap((lane) => lane.tracks)
  const curves = allTracks.filter((track) => track.value)
  if (curves.length < 2) return groups

  const valueAtFullHeight = Math.max(...curves.map((curve) => curve.full ?? 0))
  const scaleTrack = (track: Track): Track => (track.value ? { ...track, full: valueAtFullHeight } : track)
  const scaleLane = (lane: Lane): Lane => ({ ...lane, tracks: lane.tracks.map(scaleTrack) })
  return groups.map((group) => ({ ...group, lanes: group.lanes.map(scaleLane) }))
}

/** Returns the group with the inner lanes of the expanded lane right below it. */
function withInnerLanes(group: LaneGroup, expanded: ExpandedLane): LaneGroup {
  const lanes: Lane[] = []
  for (const lane of group.lanes) {
    lanes.push(lane)
    if (lane.id === expanded.lane) lanes.push(...innerLanesOf(lane, expanded.first))
  }
  return { ...group, lanes }
}

/** Adds what must be opened to show an event. Returns `choice.revealed` itself if nothing is hidden. */
export function withRevealed(
  groups: readonly LaneGroup[],
  choice: LaneChoice,
  { variant, row: event }: EventRef,
): readonly Revealed[] {
  function isEventVisibleWith(revealed: readonly Revealed[]): boolean {
    const visibleGroup = shownLanes(groups, { ...choice, revealed })[variant]
    return findLanesWithEvent(visibleGroup, event).length > 0
  }
  if (isEventVisibleWith(choice.revealed)) return choice.revealed

  // First try to open only the variant. If that does not show the event, its detail lanes are needed too.
  const isInMainLane = isEventVisibleWith([...choice.revealed, { variant, lanes: [] }])
  const neededLaneIds = isInMainLane ? [] : findLanesWithEvent(groups[variant], event)
  const isVariantOpen = listOpenVariants(choice).includes(variant)
  if (isVariantOpen && neededLaneIds.length === 0) return choice.revealed
  return [...choice.revealed, { variant, lanes: neededLaneIds }]
}

/** Returns the id of the first lane that draws an event, and for an arrow also that of its destination. May be empty. */
function findLanesWithEvent({ lanes }: LaneGroup, event: EventIndex): readonly string[] {
  for (const lane of lanes) {
    // A track's `row` has the event of each mark, and `arrival` the event at the head of each arrow.
    const track = lane.tracks.find(({ row, arrival }) => row.includes(event) || arrival?.includes(event))
    if (!track) continue
    const destinationIndex = track.other
    return destinationIndex === undefined ? [lane.id] : [lane.id, lanes[destinationIndex].id]
  }
  return []
}

/** Returns the indexes of the variants to draw: the compared ones and that of the selected event, or else all of them. */
export function drawnVariants(
  variantCount: number,
  compared: Compared,
  selectedVariant: number | undefined,
  drawsAll = false,
): number[] {
  const allVariants = [...Array(variantCount).keys()]
  if (drawsAll) return allVariants
  return allVariants.filter((variant) => compared.includes(variant) || variant === selectedVariant)
}

/** Returns a lane that needs only one row. It keeps its dots, and the track that has the longest span. */
export function asOneRow(lane: Lane): Lane {
  // A track with `within` would need a second row.
  const mainTracks = lane.tracks.filter(({ detail, within }) => !detail && !within)
  const longestSpanMs = Math.max(...mainTracks.map(measureLongestSpan))
  const keptTrack = mainTracks.find((track) => measureLongestSpan(track) === longestSpanMs)
  return { ...lane, tracks: mainTracks.filter((track) => track === keptTrack || track.mark === 'dot') }
}

function measureLongestSpan({ mark, from, to }: Track): number {
  if (mark !== 'span' && mark !== 'density') return 0
  let longestMs = 0
  for (let index = 0; index < from.length; index++) longestMs = Math.max(longestMs, to[index] - from[index])
  return longestMs
}
