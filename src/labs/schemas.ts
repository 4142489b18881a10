// The labs' parts of the JSON Schema of scenario files, by lab name. The page and the command do not load them.

import type { LabSchema } from '../scenario/schema/parts.ts'
import { schema as requests } from './client/requests/scenario/schema.ts'
import { schema as client } from './client/scenario/schema.ts'
import { schema as failover } from './failover/scenario/schema.ts'
import { schema as groups } from './groups/scenario/schema.ts'
import { schema as quorum } from './quorum/scenario/schema.ts'
import { schema as replication } from './replication/scenario/schema.ts'

export const labSchemas: { readonly [lab: string]: LabSchema } = {
  client,
  requests,
  failover,
  quorum,
  replication,
  groups,
}
