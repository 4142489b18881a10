// Applies the options --kafka and --kernel to a scenario.

import { withKernelRelease } from '../../base/kafka/kernel/edit.ts'
import { comparedVariant } from '../../base/scenario/edit/compareRelease.ts'
import { setVariantWorld, setWorld } from '../../base/scenario/edit/edit.ts'
import { labOf } from '../../base/scenario/labs.ts'
import { limits } from '../../base/scenario/limits.ts'
import type { Reader } from '../../base/scenario/parse/reader.ts'
import { parseKafkaVersion, parseKernelVersion } from '../../base/scenario/parse/versions.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'

/** Replaces the variants with one per Kafka version. */
export function withReleases({ view: _, ...scenario }: Scenario, texts: readonly string[], reader: Reader): Scenario {
  if (texts.length > limits.variants)
    reader.add('--kafka', `There are ${texts.length} versions.`, `Use at most ${limits.variants}.`)
  const variants = texts
    .flatMap((text) => reader.take(parseKafkaVersion(text, '--kafka', labOf(scenario))) ?? [])
    .map((kafka) => comparedVariant(scenario, kafka))
  return { ...scenario, variants }
}

/** Runs all variants on a Linux version. */
export function withKernel(scenario: Scenario, text: string, reader: Reader): Scenario {
  if (labOf(scenario).world !== 'all')
    reader.add('--kernel', `The ${scenario.lab} lab does not simulate a kernel.`, 'Remove this option.')
  const release = reader.take(parseKernelVersion(text, '--kernel'))
  if (release === undefined) return scenario
  return scenario.variants.reduce(
    (after, { world }, index) =>
      world?.kernel ? setVariantWorld(after, index, { kernel: withKernelRelease(world.kernel, release) }) : after,
    setWorld(scenario, { kernel: withKernelRelease(scenario.world.kernel, release) }),
  )
}
