// Applies the options --kafka and --kernel to a scenario.

import type { Problem } from '../src/core/problem.ts'
import { withKernelRelease } from '../src/kafka/kernel/edit.ts'
import { labOf } from '../src/labs/lab.ts'
import { configRejectionsOf } from '../src/scenario/configRejections.ts'
import { comparedVariant } from '../src/scenario/edit/compareRelease.ts'
import { setVariantWorld, setWorld } from '../src/scenario/edit/edit.ts'
import { renameOutdatedVariants } from '../src/scenario/edit/variantNames.ts'
import { Reader } from '../src/scenario/parse/reader.ts'
import { parseKafkaVersion, parseKernelVersion } from '../src/scenario/parse/versions.ts'
import { limits, type Scenario } from '../src/scenario/scenario.ts'

/**
 * Replaces the variants with one per Kafka version, if any is given, and runs all variants on the kernel, if it is
 * given. Returns the problems if a version is not valid or rejects the scenario's settings.
 */
export function withVersions(
  original: Scenario,
  kafkas: readonly string[],
  kernel?: string,
): { readonly scenario: Scenario } | { readonly problems: readonly Problem[] } {
  const reader = new Reader()
  const compared = kafkas.length === 0 ? original : withReleases(original, kafkas, reader)
  const scenario = kernel === undefined ? compared : withKernel(compared, kernel, reader)
  return reader.problems.length > 0 ? { problems: reader.problems } : { scenario }
}

function withReleases({ view: _, ...scenario }: Scenario, texts: readonly string[], reader: Reader): Scenario {
  if (texts.length > limits.variants)
    reader.add('--kafka', `There are ${texts.length} versions.`, `Use at most ${limits.variants}.`)
  const variants = texts
    .flatMap((text) => reader.take(parseKafkaVersion(text, '--kafka', labOf(scenario).form)) ?? [])
    .map((kafka) => comparedVariant(scenario, kafka))
  const changed = { ...scenario, variants }
  for (const { what, hint } of configRejectionsOf(changed)) reader.add('--kafka', what, hint)
  return changed
}

function withKernel(scenario: Scenario, text: string, reader: Reader): Scenario {
  if (labOf(scenario).form.world !== 'all')
    reader.add('--kernel', `The ${scenario.lab} lab does not simulate a kernel.`, 'Remove this option.')
  const release = reader.take(parseKernelVersion(text, '--kernel'))
  if (release === undefined) return scenario
  const changed = scenario.variants.reduce(
    (after, { world }, index) =>
      world?.kernel ? setVariantWorld(after, index, { kernel: withKernelRelease(world.kernel, release) }) : after,
    setWorld(scenario, { kernel: withKernelRelease(scenario.world.kernel, release) }),
  )
  return renameOutdatedVariants(scenario, changed)
}
