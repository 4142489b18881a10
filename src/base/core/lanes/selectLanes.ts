// Chooses the lanes and tracks of a variant that are drawn.

import type { Lane, LaneGroup, Track } from './lane.ts'

/**
 * The lanes with these ids, in that order. Only those of `detailed` keep their detail tracks. Arrows to a lane that is
 * left out are left out too.
 */
export function selectLanes(group: LaneGroup, ids: readonly string[], detailed: readonly string[] = []): LaneGroup {
  const lanes = [...new Set(ids)].flatMap((id) => group.lanes.find((lane) => lane.id === id) ?? [])
  const tracksOf = (lane: Lane): Track[] =>
    lane.tracks.flatMap((track) => {
      if (track.detail && !detailed.includes(lane.id)) return []
      if (track.other === undefined) return [track]
      const other = lanes.indexOf(group.lanes[track.other])
      if (other < 0) return []
      return [other === track.other ? track : { ...track, other }]
    })
  return { ...group, lanes: lanes.map((lane) => ({ ...lane, tracks: tracksOf(lane) })) }
}

/** A group without lanes is not drawn, and gets none. */
export function withLanesAbove(group: LaneGroup, added: readonly Lane[]): LaneGroup {
  if (group.lanes.length === 0 || added.length === 0) return group
  const ids = [...added, ...group.lanes].map(({ id }) => id)
  return selectLanes({ ...group, lanes: [...group.lanes, ...added] }, ids, ids)
}
