// The labs' texts for the dialogs on behavior switches and on what is modeled. They are loaded with these dialogs.

import { modeled as client } from './client/panels/Modeled.tsx'
import { modeled as failover } from './failover/panels/Modeled.tsx'
import { modeled as groups } from './groups/panels/Modeled.tsx'
import type { Modeled } from './page.ts'
import { modeled as quorum } from './quorum/panels/Modeled.tsx'
import { modeled as replication } from './replication/panels/Modeled.tsx'

export const modeledByLabs: readonly Modeled[] = [client, failover, quorum, replication, groups]

/** The texts of all labs' behavior switches, by name. */
export const allSwitchTexts: Modeled['switches'] = Object.assign({}, ...modeledByLabs.map(({ switches }) => switches))
