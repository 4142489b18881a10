// Prepares the runs of the `groups` lab and puts them into words.

import { buildLanes } from '../../core/lanes/laneBuilder.ts'
import type { LabModel } from '../model.ts'
import { faultRemarks } from './advice/faultRemarks.ts'
import { settingMarks } from './advice/marks.ts'
import { events } from './explain/events.ts'
import { groupLanes } from './lanes/group.ts'
import { releaseNotes } from './releaseNotes.ts'
import { describe } from './results/describe.ts'
import { firstEvent, reason } from './results/reason.ts'
import { fullResult } from './results/results.ts'
import { variantRun } from './results/variantRun.ts'
import { groupWorldOf } from './scenario/compile.ts'
import type { GroupWorld } from './scenario/world.ts'

export const model: LabModel = {
  compile: groupWorldOf,
  describe,
  settingMarks,
  faultRemarks,
  releaseNotes,
  resultOf: (trace, scenario, variant) => fullResult(variantRun(trace, scenario, variant)),
  reason,
  firstEvent,
  events,
  allLanes: (trace, world: GroupWorld) => buildLanes(groupLanes(trace, world).builder),
  legend: [
    ['healthy', 'reading'],
    ['setting', 'processing'],
    ['failed', 'not read'],
    ['plain', 'joining'],
  ],
}
