// Provides all labs at once, for the command and the library.

import { type LabParts, labSummaryOf, type PartName, provideLabs, providePart } from '../base/scenario/labs.ts'
import { choices as clientChoices } from './client/choices.ts'
import { clusterOf as clientCluster } from './client/cluster.ts'
import { engine as clientEngine } from './client/engine.ts'
import { lab as clientLab } from './client/lab.ts'
import { model as clientModel } from './client/model.ts'
import { releaseNotes as clientReleaseNotes } from './client/releaseNotes.ts'
import { engine as requestsEngine } from './client/requests/engine.ts'
import { lab as requestsLab } from './client/requests/lab.ts'
import { model as requestsModel } from './client/requests/model.ts'
import { tradeOffs as requestsTradeOffs } from './client/requests/tradeOffs.ts'
import { tradeOffs as clientTradeOffs } from './client/tradeOffs.ts'
import { choices as failoverChoices } from './failover/choices.ts'
import { clusterOf as failoverCluster } from './failover/cluster.ts'
import { convert as failoverConvert } from './failover/convert.ts'
import { engine as failoverEngine } from './failover/engine.ts'
import { lab as failoverLab } from './failover/lab.ts'
import { model as failoverModel } from './failover/model.ts'
import { releaseNotes as failoverReleaseNotes } from './failover/releaseNotes.ts'
import { tradeOffs as failoverTradeOffs } from './failover/tradeOffs.ts'
import { choices as groupsChoices } from './groups/choices.ts'
import { clusterOf as groupsCluster } from './groups/cluster.ts'
import { engine as groupsEngine } from './groups/engine.ts'
import { lab as groupsLab } from './groups/lab.ts'
import { model as groupsModel } from './groups/model.ts'
import { releaseNotes as groupsReleaseNotes } from './groups/releaseNotes.ts'
import { tradeOffs as groupsTradeOffs } from './groups/tradeOffs.ts'
import type { LabName } from './index.ts'
import { choices as quorumChoices } from './quorum/choices.ts'
import { clusterOf as quorumCluster } from './quorum/cluster.ts'
import { convert as quorumConvert } from './quorum/convert.ts'
import { engine as quorumEngine } from './quorum/engine.ts'
import { lab as quorumLab } from './quorum/lab.ts'
import { model as quorumModel } from './quorum/model.ts'
import { releaseNotes as quorumReleaseNotes } from './quorum/releaseNotes.ts'
import { tradeOffs as quorumTradeOffs } from './quorum/tradeOffs.ts'
import { clusterOf as replicationCluster } from './replication/cluster.ts'
import { engine as replicationEngine } from './replication/engine.ts'
import { lab as replicationLab } from './replication/lab.ts'
import { model as replicationModel } from './replication/model.ts'
import { releaseNotes as replicationReleaseNotes } from './replication/releaseNotes.ts'

type Parts = Pick<
  LabParts,
  'lab' | 'model' | 'engine' | 'clusterOf' | 'releaseNotes' | 'convert' | 'tradeOffs' | 'choices'
>

export const headlessParts: { readonly [lab in LabName]: Parts } = {
  client: {
    tradeOffs: clientTradeOffs,
    choices: clientChoices,
    lab: clientLab,
    model: clientModel,
    engine: clientEngine,
    clusterOf: clientCluster,
    releaseNotes: clientReleaseNotes,
    convert: undefined,
  },
  requests: {
    tradeOffs: requestsTradeOffs,
    choices: undefined,
    lab: requestsLab,
    model: requestsModel,
    engine: requestsEngine,
    clusterOf: clientCluster,
    releaseNotes: clientReleaseNotes,
    convert: undefined,
  },
  failover: {
    tradeOffs: failoverTradeOffs,
    choices: failoverChoices,
    lab: failoverLab,
    model: failoverModel,
    engine: failoverEngine,
    clusterOf: failoverCluster,
    releaseNotes: failoverReleaseNotes,
    convert: failoverConvert,
  },
  quorum: {
    tradeOffs: quorumTradeOffs,
    choices: quorumChoices,
    lab: quorumLab,
    model: quorumModel,
    engine: quorumEngine,
    clusterOf: quorumCluster,
    releaseNotes: quorumReleaseNotes,
    convert: quorumConvert,
  },
  replication: {
    tradeOffs: undefined,
    choices: undefined,
    lab: replicationLab,
    model: replicationModel,
    engine: replicationEngine,
    clusterOf: replicationCluster,
    releaseNotes: replicationReleaseNotes,
    convert: undefined,
  },
  groups: {
    tradeOffs: groupsTradeOffs,
    choices: groupsChoices,
    lab: groupsLab,
    model: groupsModel,
    engine: groupsEngine,
    clusterOf: groupsCluster,
    releaseNotes: groupsReleaseNotes,
    convert: undefined,
  },
}

export function provideAllLabs(): void {
  for (const [lab, parts] of Object.entries(headlessParts))
    for (const [part, value] of Object.entries(parts)) providePart(lab, part as PartName, value)
  provideLabs(Object.values(headlessParts).map(({ lab }) => labSummaryOf(lab)))
}
