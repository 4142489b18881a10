// Decides whether the way to give a client's setting a value is to delete its line. The configuration check and the review
// both ask this, so that they give the same instruction.

import { definitionOf } from '../verdicts/definitions.ts'
import type { ConfigComponent } from '../verdicts/types.ts'

/** A file seldom names its release, and clients from before the new defaults of 3.0 are still common. */
const COMMON_OLD_RELEASE = '2.8'

/**
 * Returns whether a Java client gets `value` without a line for `key`. That is true for retries=2147483647. It is false
 * for acks=all, because an older client than the assumed one would get acks=1.
 */
export function isSettledDefault(component: ConfigComponent, kafka: string, key: string, value: string): boolean {
  if (component !== 'producer' && component !== 'consumer' && component !== 'admin') return false
  if (definitionOf(component, kafka, key)?.default !== value) return false
  const oldDefinition = definitionOf(component, COMMON_OLD_RELEASE, key)
  return oldDefinition === undefined || oldDefinition.default === value
}
