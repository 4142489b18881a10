// The labs' texts for the dialogs on behavior switches and on what is modeled. They are loaded with these dialogs.

import { modeled as client } from '../../labs/client/panels/Modeled.tsx'
import { modeled as failover } from '../../labs/failover/panels/Modeled.tsx'
import { modeled as groups } from '../../labs/groups/panels/Modeled.tsx'
import { modeled as quorum } from '../../labs/quorum/panels/Modeled.tsx'
import { modeled as replication } from '../../labs/replication/panels/Modeled.tsx'
import type { Modeled } from '../labPage.ts'

export const modeledByLabs: readonly Modeled[] = [client, failover, quorum, replication, groups]

/** The texts of all labs' behavior switches, by name. */
export const allSwitchTexts: Modeled['switches'] = Object.assign({}, ...modeledByLabs.map(({ switches }) => switches))
