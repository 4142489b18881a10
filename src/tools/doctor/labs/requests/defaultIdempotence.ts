// Tells the owner of a librdkafka producer that a retry can duplicate a record, as it can with that client's defaults.

import type { Section } from '../../../../analysis/configFiles/types.ts'
import { DUPLICATE_RISK } from '../../../../labs/shared/client/duplicateRisk.ts'
import type { Configuration, SectionRemark } from '../../check.ts'
import { numberInForce, valueInForce } from '../../valuesInForce.ts'

/** A file that names one of these has made its choice. */
const MAX_IDEMPOTENT_IN_FLIGHT = 5
const DECIDING_KEYS = ['enable.idempotence', 'transactional.id']

export function remarkOnIdempotence({ component, entries }: Section, config: Configuration): SectionRemark | undefined {
  if (component !== 'producer' || !config.librdkafka) return undefined
  const hasChosen = entries.some(({ key }) => DECIDING_KEYS.includes(key))
  // Idempotence needs acks=all and retries.
  const canBeIdempotent =
    numberInForce(config, 'retries') > 0 && !['0', '1'].includes(valueInForce(config, 'acks') ?? '')
  if (!canBeIdempotent || hasChosen) return undefined
  // librdkafka lowers its own default, but rejects a configured value (rd_kafka_conf_finalize).
  const inFlight = entries.findLast(({ key }) => key.startsWith('max.in.flight'))
  const hasTooManyInFlight = inFlight !== undefined && Number(inFlight.value) > MAX_IDEMPOTENT_IN_FLIGHT
  if (!hasTooManyInFlight) return { says: DUPLICATE_RISK }
  return {
    says: `${DUPLICATE_RISK} You must then also lower ${inFlight.key} to ${MAX_IDEMPOTENT_IN_FLIGHT}, or the producer does not start.`,
  }
}
