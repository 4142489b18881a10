import { releaseNotes as clientNotes } from './client/releaseNotes.ts'
import { releaseNotes as failoverNotes } from './failover/releaseNotes.ts'
import { releaseNotes as groupsNotes } from './groups/releaseNotes.ts'
import { releaseNotes as quorumNotes } from './quorum/releaseNotes.ts'
import { releaseNotes as replicationNotes } from './replication/releaseNotes.ts'

/** How each release differs from the previous one, by the name of the lab and the id of the release. */
export const releaseNotesByLab: { readonly [lab: string]: { readonly [id: string]: string } } = {
  client: clientNotes,
  requests: clientNotes,
  failover: failoverNotes,
  quorum: quorumNotes,
  replication: replicationNotes,
  groups: groupsNotes,
}
