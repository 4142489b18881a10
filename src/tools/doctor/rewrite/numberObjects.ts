// Number literals that code for the JVM puts into the map of a client. Kafka gets them as objects, and not as text.

import type { Entry, Section } from '../../../analysis/configFiles/types.ts'

/** The templates of a map. The method of a builder, such as Spark's `option`, can convert a number to text. */
const INTO_MAP = /(\b(put|putIfAbsent|entry)\(%k, |^\s*%k(,| to) |\[%k\] ?= ?)%v/

/** Undefined unless the value is such a literal. Other languages assign to an element too, but without a constant. */
export function numberClassOf({ format, component }: Section, entry: Entry): 'Integer' | 'Long' | undefined {
  const { template = '', written, value, writtenValue = value, hidden } = entry
  if (format !== 'code' || hidden || !['producer', 'consumer', 'admin'].includes(component)) return undefined
  if (!INTO_MAP.test(template) || (template.includes('[%k]') && !written.endsWith('_CONFIG'))) return undefined
  if (/^-?\d[\d_]*$/.test(writtenValue)) return 'Integer'
  return /^-?\d[\d_]*L$/i.test(writtenValue) ? 'Long' : undefined
}
