// The lanes to draw: the run's lanes, plus the inner lanes of the expanded one.

import { innerLanesOf } from '../../../core/lanes/innerLanes.ts'
import type { LaneGroup } from '../../../core/lanes/lane.ts'
import type { AppState, ExpandedLane, Run } from '../state.ts'

type CacheEntry = { readonly opened: ExpandedLane | undefined; readonly groups: readonly LaneGroup[] }

const cache = new WeakMap<Run, CacheEntry>()

const noGroups: readonly LaneGroup[] = []

/**
 * A lane group per variant, with inner lanes after the expanded lane. Returns the same object until `run` or `opened`
 * changes.
 */
export function visibleLaneGroups({ run, opened }: Pick<AppState, 'run' | 'opened'>): readonly LaneGroup[] {
  if (run === undefined) return noGroups
  const found = cache.get(run)
  if (found && found.opened === opened) return found.groups
  const groups = run.answers.map(({ group }) => (opened ? withInnerLanes(group, opened) : group))
  cache.set(run, { opened, groups })
  return groups
}

function withInnerLanes({ lanes }: LaneGroup, { lane, first }: ExpandedLane): LaneGroup {
  return {
    lanes: lanes.flatMap((each) => (each.inside && each.id === lane ? [each, ...innerLanesOf(each, first)] : [each])),
  }
}
