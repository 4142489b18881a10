// The lab `client`: a client's connections. The lab `requests` extends it (requests/lab.ts).

import { clientReleases, type Release } from '../../kafka/releases.ts'
import { connectionSwitches, switchValuesOf } from '../../models/client/behavior/switches.ts'
import { brokerFaults } from '../../models/client/faults.ts'
import { bootstrapServersInput, firstBrokerInput } from '../../models/client/scenario/firstBroker.ts'
import { type ClientWorkload, connectionWorkloads } from '../../models/client/scenario/types.ts'
import { readNodes } from '../../scenario/parse/nodes.ts'
import { withRevisions } from '../../scenario/preset.ts'
import { defaultBrokerNode } from '../../scenario/scenario.ts'
import type { Lab } from '../lab.ts'
import { connectionMeasures } from './measures.ts'
import { connectionPresets } from './presets/connections.ts'
import { failurePresets } from './presets/failures.ts'
import { releasePresets } from './presets/releases.ts'
import { connectionRevisions } from './presets/revisions.ts'
import { sweepPreset } from './presets/sweep.ts'
import { world } from './presets/world.ts'
import { putWorkload, takeWorkload } from './scenario/link.ts'
import { readWorkload, withNodesMoved } from './scenario/read.ts'

const newest = clientReleases.findLast(({ draft }) => !draft) as Release

export const lab: Lab = {
  name: 'client',
  title: 'Connections',
  workloads: Object.fromEntries(connectionWorkloads.map((kind) => [kind, 'producer'])),
  world: 'all',
  host: 'broker',
  releases: clientReleases,
  switches: connectionSwitches,
  behaviorOf: switchValuesOf,
  faults: brokerFaults,
  measures: connectionMeasures,
  inputs: ({ world: { nodes } }) => [
    firstBrokerInput,
    ...(nodes.length > 1 ? [bootstrapServersInput(nodes.length)] : []),
  ],
  mainInputs: ['nodes', 'latency', 'socket.connection.setup.timeout.ms', 'max.block.ms'],
  presets: withRevisions(
    [...connectionPresets, ...failurePresets, ...releasePresets, sweepPreset],
    connectionRevisions,
  ),
  blank: {
    v: 1,
    lab: 'client',
    title: 'My 3 brokers',
    seed: 1,
    until: 10_000,
    world: world(3, 0),
    variants: [{ name: newest.name, kafka: newest.id, config: {} }],
  },
  sibling: 'requests',
  format: {
    freshNode: defaultBrokerNode,
    readNodes,
    readWorkload,
    putWorkload: (workload, put) => putWorkload(workload as ClientWorkload, put),
    takeWorkload,
    withNodesMoved,
  },
}
