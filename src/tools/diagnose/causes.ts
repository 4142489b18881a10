// The usual causes of Kafka's timeouts: how to confirm each on a real cluster, and the faults that simulate it.

import { applicationCauses } from './causes/applications.ts'
import { authenticationCauses } from './causes/authentication.ts'
import { brokerCauses } from './causes/brokers.ts'
import { connectionCauses } from './causes/connections.ts'
import { controllerCauses } from './causes/controllers.ts'
import { groupCauses } from './causes/groups.ts'
import { otherClientCauses } from './causes/otherClients.ts'
import type { UsualCause } from './causes/parts.ts'
import { replicaCauses } from './causes/replicas.ts'
import { transactionCauses } from './causes/transactions.ts'
import { usageCauses } from './causes/usage.ts'

export const causes = {
  ...connectionCauses,
  ...groupCauses,
  ...transactionCauses,
  ...authenticationCauses,
  ...controllerCauses,
  ...brokerCauses,
  ...replicaCauses,
  ...applicationCauses,
  ...otherClientCauses,
  ...usageCauses,
}

export type CauseId = keyof typeof causes

/** The words that the causes ask the user to look for. */
export const wantedPhrases: readonly string[] = Object.values<UsualCause>(causes).flatMap(
  ({ shownBy = '' }) => shownBy.match(/(?<=“)[^”]+/g) ?? [],
)
