// Chooses the lanes and tracks of a variant that are drawn.

import type { Lane, LaneGroup, Track } from './lane.ts'

/** `summary` is for a closed variant and `main` for an open one. `all` adds the detail lanes and tracks. */
export type LaneLevel = 'summary' | 'main' | 'all'

/**
 * The lanes of a level. The lanes in `keepLaneIds` are included at any level, with all their tracks. Arrows to a lane
 * that is left out are left out too.
 */
export function selectLanes(group: LaneGroup, level: LaneLevel, keepLaneIds: Iterable<string> = []): LaneGroup {
  if (level === 'all') return group
  const kept = new Set(keepLaneIds)
  const lanes = group.lanes.filter(
    ({ id, role, redundant }) =>
      kept.has(id) || (level === 'main' ? role !== 'detail' && !redundant : role === 'summary'),
  )
  const tracksOf = (lane: Lane): Track[] =>
    lane.tracks.flatMap((track) => {
      if (track.detail && !kept.has(lane.id)) return []
      if (track.other === undefined) return [track]
      const other = lanes.indexOf(group.lanes[track.other] as Lane)
      if (other < 0) return []
      return [other === track.other ? track : { ...track, other }]
    })
  return { ...group, lanes: lanes.map((lane) => ({ ...lane, tracks: tracksOf(lane) })) }
}
