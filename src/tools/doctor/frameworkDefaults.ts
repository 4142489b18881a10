// The values of a configuration that come from a framework or an image, not from the file.

import type { Default } from '../../analysis/configFiles/types.ts'
import { code, joinWithAnd, type RichText } from '../../base/core/text/richText.ts'
import type { Configuration } from './check.ts'
import { keyInFile } from './librdkafka/configuration.ts'

type Layers = Pick<Configuration, 'given' | 'defaults' | 'librdkafka'>

export const frameworkDefaultOf = ({ defaults }: Layers, key: string): Default | undefined =>
  defaults?.findLast((each) => each.key === key)

/** Who sets the value in force. Undefined if that is Kafka, or if the file has another value. */
export function sourceOf(config: Layers, key: string): string | undefined {
  const preset = frameworkDefaultOf(config, key)
  return preset && preset.value === config.given[key] ? preset.source : undefined
}

/** A line that repeats the default of the framework does not count. */
export const isSetByFile = (config: Layers, key: string): boolean =>
  Object.hasOwn(config.given, key) && sourceOf(config, key) === undefined

/** Sentences to append: ` Quarkus sets acks=1 by default.` Empty if no framework sets one of the keys. */
export function describeSources(config: Layers, keys: readonly string[]): RichText {
  const shown = keys.filter((key) => !frameworkDefaultOf(config, key)?.hidden)
  return [...new Set(shown.flatMap((key) => sourceOf(config, key) ?? []))].flatMap((source) => [
    ` ${source} sets `,
    ...joinWithAnd(
      shown
        .filter((key) => sourceOf(config, key) === source)
        .map((key) => [code(`${keyInFile(config, key)}=${config.given[key]}`)]),
    ),
    ' by default.',
  ])
}
