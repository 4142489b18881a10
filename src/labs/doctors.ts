// The labs' parts of the configuration check.

import type { LabDoctor } from '../doctor/check.ts'
import { doctor as client } from './client/doctor/doctor.ts'
import { doctor as requests } from './client/requests/doctor/doctor.ts'
import { doctor as failover } from './failover/doctor/doctor.ts'
import { doctor as groups } from './groups/doctor/doctor.ts'
import { doctor as quorum } from './quorum/doctor/doctor.ts'
import { doctor as replication } from './replication/doctor/doctor.ts'

export const doctors: readonly LabDoctor[] = [client, requests, failover, quorum, replication, groups]
