// The `groups` lab: who reads a partition when a consumer crashes, hangs or restarts.

import { buildLanes } from '../../core/lanes/laneBuilder.ts'
import type { Scenario } from '../../scenario/scenario.ts'
import type { Lab, LabForm } from '../lab.ts'
import { settingMarks } from './advice/marks.ts'
import { groupReleases, newestRelease } from './behavior/releases.ts'
import { behavior } from './behavior/switches.ts'
import { events } from './explain/events.ts'
import { faults } from './faults.ts'
import { groupLanes } from './lanes/group.ts'
import { groupPresets } from './presets.ts'
import { results } from './results/results.ts'
import { groupWorldOf } from './scenario/compile.ts'
import { decodeGroup, encodeGroup } from './scenario/link.ts'
import { worldWithGroup } from './scenario/presetParts.ts'
import { readConsumers, readGroup } from './scenario/read.ts'
import { defaultConsumerNode, type Group } from './scenario/types.ts'
import type { GroupWorld } from './scenario/world.ts'

/** 3 consumers and no faults. The run is long enough for the default session timeout. */
const newScenario = (): Scenario => ({
  v: 1,
  lab: 'groups',
  title: 'My consumer group',
  seed: 1,
  until: 120_000,
  world: worldWithGroup(3),
  variants: [{ name: newestRelease.name, kafka: newestRelease.id, config: {} }],
})

const form: LabForm = {
  workloads: ['group'],
  world: 'nodes',
  variantWorld: ['latency', 'seed', 'faults'],
  componentOf: () => 'group',
  releases: groupReleases,
  notOffered: [],
  settingMarks,
  freshNode: defaultConsumerNode,
  readNodes: readConsumers,
  readWorkload: (input, path, _, reader) => readGroup(input, path, reader),
  putWorkload: (workload, put) => encodeGroup(workload as Group, put),
  takeWorkload: (_, __, take) => decodeGroup(take),
  newScenario,
  compile: groupWorldOf,
}

export const lab: Lab = {
  name: 'groups',
  form,
  behavior,
  faults,
  presets: groupPresets,
  results,
  events,
  allLanes: (trace, world: GroupWorld) => buildLanes(groupLanes(trace, world).builder),
  legend: [
    ['healthy', 'reading'],
    ['setting', 'processing'],
    ['failed', 'not read'],
    ['plain', 'joining'],
  ],
}
