// Finds the values of group.instance.id that are the same in each process that reads the file.

import { FNV_START, fnvText } from '../../../base/core/fnv.ts'
import { INSTANCE_KEY } from '../../../base/kafka/settings/settings.ts'
import type { Pair } from '../pair.ts'
import { resolvePlaceholders } from '../placeholders.ts'
import { fallbackIn } from '../syntax/code/values.ts'
import type { FileFact } from '../types.ts'

/** A log shows only its own process. A placeholder can differ between the processes, even if it has a default. */
const isLiteral = ({ format, value = '', writtenValue = value }: Pair): boolean =>
  format !== 'log' &&
  !/^(null)?$/.test(value.trim()) &&
  resolvePlaceholders(value) === value &&
  !writtenValue.includes('${') &&
  !fallbackIn(writtenValue)

export const instanceIdsIn = (placed: readonly Pair[]): FileFact[] =>
  placed
    .filter((pair) => pair.key === INSTANCE_KEY && !pair.ignored && isLiteral(pair))
    .map(({ value = '', line }) => ({ kind: 'instance id', hash: fnvText(FNV_START, value.trim()), line }))
