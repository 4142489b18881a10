// The scenario types that are specific to the replication lab.

import { letterOf } from '../../../base/core/text/letter.ts'
import { type Node, namedNode, numberedNodes } from '../../../base/scenario/declared/nodes.ts'
import type { ValueOf } from '../../../base/scenario/fields/field.ts'
import { workloads } from '../../../base/scenario/fields/records.ts'
import { choice } from '../../../base/scenario/fields/scalars.ts'
import { REPLICAS } from '../../../simulation/replication/brokerSet.ts'
import type { ReplicationBehavior } from '../../../simulation/replication/input/behavior.ts'
import { assignments } from '../../../simulation/replication/input/world.ts'
import { scheduleField } from './scheduleField.ts'

declare module '../../../base/scenario/scenario.ts' {
  interface Workloads {
    readonly replication: Replication
  }
  interface Switches extends Partial<ReplicationBehavior> {}
}

const order = choice(assignments, {
  label: 'Replicas',
  help: 'The order of the assignment. The first replica is the preferred leader.',
  labelOf: (letters) => letters.split('').join(', '),
  default: 'ABC',
  linkDefault: 'ABC',
  mayBeMissing: true,
})

export const replicationWorkload = workloads({
  replication: {
    help: 'One partition follows a schedule. A is the first leader.',
    fields: { order, schedule: scheduleField },
  },
})

export type Replication = ValueOf<typeof replicationWorkload>

/** The replicas are always A, B and C. */
export const replicas: readonly Node[] = Array.from({ length: REPLICAS }, (_, n) => namedNode(letterOf(n)))

export const replicaNodes = numberedNodes((n) => namedNode(letterOf(n - 1)), {
  of: 'replicas',
  min: REPLICAS,
  max: REPLICAS,
  default: replicas,
  mayBeMissing: true,
  check: () => replicas,
})
