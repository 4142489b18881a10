// The labs' parts of the configuration check.

import type { LabDoctor } from '../doctor/check.ts'
import { doctor as client } from './client/doctor/doctor.ts'
import { releaseNotes as clientNotes } from './client/releaseNotes.ts'
import { doctor as requests } from './client/requests/doctor/doctor.ts'
import { doctor as failover } from './failover/doctor/doctor.ts'
import { releaseNotes as failoverNotes } from './failover/releaseNotes.ts'
import { doctor as groups } from './groups/doctor/doctor.ts'
import { releaseNotes as groupsNotes } from './groups/releaseNotes.ts'
import type { LabModel } from './model.ts'
import { doctor as quorum } from './quorum/doctor/doctor.ts'
import { releaseNotes as quorumNotes } from './quorum/releaseNotes.ts'
import { doctor as replication } from './replication/doctor/doctor.ts'
import { releaseNotes as replicationNotes } from './replication/releaseNotes.ts'

export const doctors: readonly LabDoctor[] = [client, requests, failover, quorum, replication, groups]

/** How each release differs from the previous one, by the name of the lab and the id of the release. */
export const releaseNotesByLab: { readonly [lab: string]: LabModel['releaseNotes'] } = {
  client: clientNotes,
  requests: clientNotes,
  failover: failoverNotes,
  quorum: quorumNotes,
  replication: replicationNotes,
  groups: groupsNotes,
}
