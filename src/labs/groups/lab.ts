// The `groups` lab: who reads a partition when a consumer crashes, hangs or restarts.

import { withRevisions } from '../../scenario/preset.ts'
import type { Lab } from '../lab.ts'
import { behaviorOf, groupReleases, newestRelease } from './behavior/releases.ts'
import { switches } from './behavior/switches.ts'
import { groupFaults } from './faults.ts'
import { groupMeasures } from './measures.ts'
import { groupPresets, groupRevisions } from './presets.ts'
import { groupInputs } from './scenario/inputs.ts'
import { decodeGroup, encodeGroup } from './scenario/link.ts'
import { worldWithGroup } from './scenario/presetParts.ts'
import { readConsumers, readGroup } from './scenario/read.ts'
import { defaultConsumerNode, type Group, MAX_CONSUMERS } from './scenario/types.ts'

export const lab: Lab = {
  name: 'groups',
  title: 'Consumer groups',
  workloads: { group: 'group' },
  world: 'nodes',
  host: 'consumer',
  maxNodes: MAX_CONSUMERS,
  releases: groupReleases,
  switches,
  behaviorOf,
  faults: groupFaults,
  measures: groupMeasures,
  inputs: () => groupInputs,
  mainInputs: [
    'nodes',
    'partitions',
    'recordEvery',
    'timePerRecord',
    'max.poll.records',
    'max.poll.interval.ms',
    'session.timeout.ms',
  ],
  presets: withRevisions(groupPresets, groupRevisions),
  blank: {
    v: 1,
    lab: 'groups',
    title: 'My consumer group',
    seed: 1,
    until: 120_000,
    world: worldWithGroup(3),
    variants: [{ name: newestRelease.name, kafka: newestRelease.id, config: {} }],
  },
  format: {
    freshNode: defaultConsumerNode,
    readNodes: readConsumers,
    readWorkload: (input, path, _, reader) => readGroup(input, path, reader),
    putWorkload: (workload, put) => encodeGroup(workload as Group, put),
    takeWorkload: (_, __, take) => decodeGroup(take),
  },
}
