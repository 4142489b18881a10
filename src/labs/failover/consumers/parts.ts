// The code that only a run with consumers needs. It is loaded separately.

import type { LabEvents, LabModel } from '../../../analysis/results/labModel.ts'
import type { LabEngine } from '../../../base/runs/labEngine.ts'
import type { ClusterHistory, ClusterSource } from '../../../drawing/cluster/cluster.ts'

/** What a model says about a trace. */
export type TraceModel = Required<Pick<LabModel, 'statements' | 'waits' | 'remedies'>> & {
  readonly events: Required<Pick<LabEvents, 'sentence' | 'causes' | 'decided' | 'sequence'>>
}

declare module '../../../base/scenario/labs.ts' {
  interface LabParts {
    readonly consumersEngine: LabEngine
    readonly consumersModel: TraceModel & {
      withConsumers(cluster: ClusterHistory, source: ClusterSource): ClusterHistory
    }
  }
}
