// The lanes of the strip below a cluster: 1 row each, under the name of the variant.

import { asOneRow } from '../../analysis/results/shownLanes.ts'
import { variantName } from '../../analysis/results/variantNames.ts'
import type { TimelineGroup } from '../../drawing/timeline/Timeline.tsx'
import type { Run } from '../state/state.ts'

export const stripGroupsOf = (
  run: Run,
  variants: readonly (number | undefined)[],
  { isBrief }: { readonly isBrief: boolean },
): TimelineGroup[] =>
  run.variants.map(({ group }, variant) => {
    const name = variantName(run.scenario, variant)
    const lanes = variants.includes(variant) ? group.lanes.filter(({ role }) => role === 'summary') : []
    return {
      name,
      group: {
        ...group,
        lanes: lanes.map((lane) => ({ ...asOneRow(lane), name, about: '', ...(isBrief && { isBrief }) })),
      },
    }
  })
