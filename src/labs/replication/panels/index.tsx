// The panels of the lab `replication`.

import { Facts } from '../../../app/modeled/Facts.tsx'
import type { LabPanels } from '../../panels.ts'
import { modelledPartition, partitionGaps } from '../modeled.ts'
import Partition from './Partition.tsx'
import World from './World.tsx'

export { labs } from '../lab.ts'

export const panels: { readonly [lab: string]: LabPanels } = {
  replication: {
    World,
    modeled: {
      chapters: [{ title: 'The partition', Contents: () => <Facts facts={modelledPartition} /> }],
      gaps: partitionGaps,
    },
    section: { title: 'The partition', Contents: Partition, comesFirst: true },
  },
}
