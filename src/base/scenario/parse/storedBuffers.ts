// Migrates the socket buffers that a link or file has as open settings, with one value for the whole scenario. Each
// variant gets them as settings. For example, `unsimulatedValues: ["send.buffer.bytes=262144"]` becomes
// `config.cluster["send.buffer.bytes"] = 262144`.

import { settingKeys } from '../../kafka/settings/form.ts'
import { settingIdOf } from '../../kafka/settings/librdkafkaKeys.ts'
import { settingOf } from '../../kafka/settings/settings.ts'
import { bufferKeys, FETCHERS_KEY, KERNEL_SIZE } from '../../kafka/settings/socketBuffers.ts'
import { type Open, openOf, withoutOpenSettings } from '../edit/openSettings.ts'
import { componentOf } from '../labs.ts'
import type { Scenario, Variant } from '../scenario.ts'
import { settingProblem } from './settingValues.ts'

const STORED_KEYS: readonly string[] = [...Object.values(bufferKeys), FETCHERS_KEY]

export function withBuffersInVariants(scenario: Scenario): Scenario {
  const buffers = openOf(scenario).filter(({ key, reason }) => reason === 'ignored' && STORED_KEYS.includes(key))
  if (buffers.length === 0) return scenario

  const { unsimulatedValues = [], ...rest } = withoutOpenSettings(scenario, buffers)
  const otherValues = unsimulatedValues.filter((entry) => !STORED_KEYS.includes(entry.split('=')[0]))
  // Only a cluster has used them.
  const isCluster = componentOf(scenario.world.workload) === 'cluster'
  return {
    ...rest,
    ...(otherValues.length > 0 && { unsimulatedValues: otherValues }),
    variants: isCluster ? scenario.variants.map((each) => withBuffers(each, buffers)) : scenario.variants,
  }
}

function withBuffers(variant: Variant, buffers: readonly Open[]): Variant {
  const values = { ...variant.config.cluster }
  // A buffer that the kernel sizes was stored without a value.
  for (const { key, value = KERNEL_SIZE } of buffers) {
    const definition = settingOf(variant, key, 'cluster')
    // librdkafka has no setting with Java's name, so the value was not its own.
    if (definition && !definition.client && !settingProblem(definition, value, '')) values[key] ??= value
  }
  const inOrder = Object.entries(values).sort(([a], [b]) => orderOf(a) - orderOf(b))
  return inOrder.length > 0 ? { ...variant, config: { cluster: Object.fromEntries(inOrder) } } : variant
}

const orderOf = (key: string): number => settingKeys.indexOf(settingIdOf(key))
