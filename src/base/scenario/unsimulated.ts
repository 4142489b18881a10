// Kafka's settings that a file has, but that are not simulated. A scenario keeps the names of those that could matter.

import { similarWord } from '../core/text/spelling.ts'
import { DNS_TTL_KEY } from '../kafka/dnsCache.ts'
import { effectOfSetting } from '../kafka/settings/effects.ts'
import { javaSettingKeys } from '../kafka/settings/form.ts'
import { keysOf } from '../kafka/verdicts/definitions.ts'
import { isOtherKafkaKey } from '../kafka/verdicts/names.ts'
import { configComponents } from '../kafka/verdicts/types.ts'

export const isTransactional = (key: string): boolean => /^transaction(al)?\.|^isolation\.level$/.test(key)

/** A key that Kafka does not have counts if it looks like a misspelled one, because that was meant to have an effect. */
export function couldChangeOutcome(key: string): boolean {
  if (javaSettingKeys.includes(key)) return true
  const isMeant = (): boolean =>
    similarWord(key.replace(/^KAFKA_(CFG_)?/, '').replaceAll('_', '.'), javaSettingKeys) !== undefined
  const effect = effectOfSetting(key)
  return (
    (effect !== undefined && effect.on !== 'nothing' && effect.on !== 'age') ||
    key === 'isolation.level' ||
    (!isRealSetting(key) && isMeant())
  )
}

/** Whether the JVM or any release of Kafka has this setting. The JVM's DNS cache is a field of the world instead. */
export const isRealSetting = (key: string): boolean =>
  (key.startsWith('networkaddress.') && key !== DNS_TTL_KEY) ||
  configComponents.some((component) => keysOf(component).includes(key) || isOtherKafkaKey(component, key))

/** What to say next to the warning that a setting is not simulated. */
export function hintForUnsimulated(key: string, isHarmless = !couldChangeOutcome(key)): string {
  if (isTransactional(key)) return 'Transactions are not simulated, so a real run can differ.'
  if (/replication\.factor$/.test(key) && !key.startsWith('offsets.'))
    return 'Use "replicas" in the workload of a failover.'
  return isHarmless ? 'It does not change the outcome.' : 'It could change the outcome of a real run.'
}
