// The lanes that are drawn: those of the run, and what is inside one that is open.

import { innerLanesOf } from '../../../core/lanes/innerLanes.ts'
import type { LaneGroup } from '../../../core/lanes/lane.ts'
import type { AppState, ExpandedLane, Run } from '../state.ts'

type CacheEntry = { readonly opened: ExpandedLane | undefined; readonly groups: readonly LaneGroup[] }

const cache = new WeakMap<Run, CacheEntry>()

const noGroups: readonly LaneGroup[] = []

/** By variant: what is inside an open lane follows it. The same object until run or opening change. */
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
