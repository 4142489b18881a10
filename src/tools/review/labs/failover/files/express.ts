// Corrects the settings of the user's files for Express brokers of Amazon MSK, which fix some values and take only a
// few others. For example, they always have min.insync.replicas=2. If a topic's file sets 1, the review uses 2, and
// says so in a note.

import { expressTakes, expressValues } from '../../../../../base/kafka/platforms.ts'
import { settingKeys } from '../../../../../base/kafka/settings/form.ts'
import type { Remarks } from './remarks.ts'
import type { Source } from './sources.ts'

type FixedValues = typeof expressValues

/**
 * A topic gets the fixed number of replicas too, under its own key. That also replaces a number that the system states.
 */
const { 'default.replication.factor': fixedReplicas, ...otherFixedValues } = expressValues
const FIXED_VALUES_BY_COMPONENT: { readonly [component: string]: FixedValues | undefined } = {
  broker: expressValues,
  topic: { ...otherFixedValues, 'replication.factor': fixedReplicas },
}

/**
 * Matches a key of an internal topic, such as `offsets.topic.replication.factor`. No user can set those, and each topic
 * has 3 replicas.
 */
const INTERNAL_TOPIC_KEY = /^(offsets\.topic|transaction\.state\.log)\./

/**
 * Returns the sources with the values that are in force. They stay as they are unless the cluster has Express brokers.
 */
export function withExpressValues(sources: readonly Source[], remarks: Remarks): readonly Source[] {
  if (!sources.some(isExpress)) return sources
  return sources.map((source) => withFixedValues(source, remarks))
}

/** Returns whether a source configures Express brokers. */
export function isExpress({ section, config }: Source): boolean {
  return section.msk === 'express' && config.component === 'broker'
}

function withFixedValues(source: Source, remarks: Remarks): Source {
  const { config, section } = source
  const fixedValues = FIXED_VALUES_BY_COMPONENT[config.component]
  if (!fixedValues) return source
  reportUnusedSettings(source, fixedValues, remarks)

  // An unresolved key has an unknown value, such as a placeholder. That does not matter if MSK decides the value.
  const isDecidedByMsk = (key: string): boolean => key in fixedValues || INTERNAL_TOPIC_KEY.test(key)
  const unresolved = (section.unresolved ?? []).filter((key) => !isDecidedByMsk(key))
  const given = { ...config.given, ...fixedValues }
  return { ...source, config: { ...config, given }, section: { ...section, unresolved } }
}

/**
 * Adds a note for each value that differs from a fixed one, and for each simulated setting that the brokers do not
 * take.
 */
function reportUnusedSettings(source: Source, fixedValues: FixedValues, remarks: Remarks): void {
  for (const [key, value] of Object.entries(source.config.given)) {
    if (key in fixedValues) {
      const differs = value.trim().toLowerCase() !== fixedValues[key]
      if (differs)
        remarks.note(
          source.file,
          `${key}=${value} is not used. Express brokers of MSK always have ${fixedValues[key]}.`,
        )
    } else if (isExpress(source) && settingKeys.includes(key) && !expressTakes(key)) {
      remarks.note(source.file, `Express brokers of MSK do not let you set ${key}.`)
      remarks.open.push({ key, reason: 'ignored' })
    }
  }
}
