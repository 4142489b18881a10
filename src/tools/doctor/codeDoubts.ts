// Why Kafka may never get the settings of a map in source code as they are written.

import { findKeyOfDotnetProperty } from '../../analysis/configFiles/keys.ts'
import { type CodeDoubt, canBeOverridden, type Entry } from '../../analysis/configFiles/types.ts'
import { mainNameOf } from '../../base/kafka/librdkafka/definitions.ts'
import type { CheckResult } from './check.ts'

const sentences: { readonly [doubt in CodeDoubt]: string } = {
  test: 'This is a test, which may use such a value on purpose.',
  branch: 'This depends on which conditions in the code hold.',
  parameter: 'This depends on a default that the caller may override.',
  part: 'This assumes that no other code changes the map before a client gets it.',
  override: 'This is true for the values as they are written, but the code can override them.',
}

/** Whether later code may replace the value of one of these keys. */
export const restsOnOverridable = (entries: readonly Entry[], keys: readonly string[]): boolean =>
  entries.filter(canBeOverridden).some((entry) => keys.some((key) => mainNameOf(key) === mainNameOf(entry.key)))

/**
 * Such a map is not called broken. A parameter is, if the function itself sets all the values concerned. So is an object
 * of .NET's configuration classes, which only a client can use.
 */
export function codeDoubtsOf(entries: readonly Entry[]): { says: string; mattersFor(finding: CheckResult): boolean }[] {
  const doubt = entries.find((entry) => entry.doubt && !canBeOverridden(entry))?.doubt
  const isForClient =
    doubt === 'parameter' || (doubt === 'part' && entries.every(({ written }) => findKeyOfDotnetProperty(written)))
  const isSet = (key: string): boolean => entries.some((entry) => mainNameOf(entry.key) === mainNameOf(key))
  // A caller cannot resolve a conflict with linger.ms, whose default is at most 5 ms.
  const mattersFor = ({ severity, keys }: CheckResult): boolean =>
    severity === 'broken' && !(isForClient && keys.every((key) => isSet(key) || key === 'linger.ms'))
  const override = {
    says: sentences.override,
    mattersFor: ({ keys }: CheckResult) => restsOnOverridable(entries, keys),
  }
  return doubt ? [override, { says: sentences[doubt], mattersFor }] : [override]
}
