// The models and engines of all labs, for the command and the library.

import type { LabModel } from '../results/labModel.ts'
import type { LabEngine } from '../runs/labEngine.ts'
import { engine as clientEngine } from './client/engine.ts'
import { model as client } from './client/model.ts'
import { engine as requestsEngine } from './client/requests/engine.ts'
import { model as requests } from './client/requests/model.ts'
import { engine as failoverEngine } from './failover/engine.ts'
import { model as failover } from './failover/model.ts'
import { engine as groupsEngine } from './groups/engine.ts'
import { model as groups } from './groups/model.ts'
import { engine as quorumEngine } from './quorum/engine.ts'
import { model as quorum } from './quorum/model.ts'
import { engine as replicationEngine } from './replication/engine.ts'
import { model as replication } from './replication/model.ts'

/** By the name of the lab. */
export const headlessLabs: { readonly [lab: string]: { readonly model: LabModel; readonly engine: LabEngine } } = {
  client: { model: client, engine: clientEngine },
  requests: { model: requests, engine: requestsEngine },
  failover: { model: failover, engine: failoverEngine },
  quorum: { model: quorum, engine: quorumEngine },
  replication: { model: replication, engine: replicationEngine },
  groups: { model: groups, engine: groupsEngine },
}
