// The things to try of all presets. The page loads this file with the Explanation section.

import type { ThingsToTry } from '../learn/thingToTry.ts'
import { thingsToTry as requests } from './client/requests/thingsToTry.ts'
import { thingsToTry as client } from './client/thingsToTry.ts'
import { thingsToTry as failover } from './failover/thingsToTry.ts'
import { thingsToTry as groups } from './groups/thingsToTry.ts'
import { thingsToTry as quorum } from './quorum/thingsToTry.ts'
import { thingsToTry as replication } from './replication/thingsToTry.ts'

export const thingsToTry: ThingsToTry = { ...client, ...requests, ...failover, ...quorum, ...replication, ...groups }
