// The lanes of the strip below a cluster: 1 row each, under the name of the variant.

import { asOneRow } from '../../analysis/results/shownLanes.ts'
import { variantName } from '../../analysis/results/variantNames.ts'
import type { Lane } from '../../base/core/lanes/lane.ts'
import type { TimelineGroup } from '../../drawing/timeline/Timeline.tsx'
import type { Run } from '../state/state.ts'

export const stripGroupsOf = (
  run: Run,
  isShown: (lane: Lane, variant: number) => boolean,
  { isBrief }: { readonly isBrief: boolean },
): TimelineGroup[] =>
  run.variants.map(({ group }, variant) => {
    const name = variantName(run.scenario, variant)
    const lanes = group.lanes.filter((lane) => isShown(lane, variant))
    return {
      name,
      group: {
        ...group,
        lanes: lanes.map((lane) => ({ ...asOneRow(lane), name, about: '', ...(isBrief && { isBrief }) })),
      },
    }
  })
