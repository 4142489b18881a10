// Describes the user's own system in one line, with the sentence that the page has above its sliders.

import { formatMillis } from '../../base/core/text/duration.ts'
import { formatDecimal } from '../../base/core/text/number.ts'
import { releaseName } from '../../base/kafka/releases.ts'
import { inputOf } from '../../base/scenario/inputs/inputs.ts'
import { labOf } from '../../base/scenario/labs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { SentencePart } from '../../base/scenario/sentence.ts'
import { withOnlyVariant } from '../../base/scenario/variantWorld.ts'

/** `inputIds` are the inputs whose values the text has. */
export type SystemLine = { readonly text: string; readonly inputIds: readonly string[] }

/** Returns the line about one variant. Undefined if its lab has no such sentence. */
export function describeSystem(scenario: Scenario, variant: number): SystemLine | undefined {
  const system = withOnlyVariant(scenario, variant)
  const allParts = labOf(system).ownSystem?.sentenceOf(system)
  if (!allParts) return undefined
  // The page has "for 0 consumers" so that the user can add some. A text leaves that out, with the words before it.
  const parts = allParts.filter(
    (_, position) => !allParts.slice(position, position + 2).some((part) => isNone(system, part)),
  )
  return {
    text: parts.map((part) => writePart(system, part)).join(''),
    inputIds: allParts.flatMap((part) => (typeof part === 'object' && part.kind === 'size' ? part.id : [])),
  }
}

function isNone(system: Scenario, part: SentencePart): boolean {
  const input = typeof part === 'object' && part.kind === 'size' ? inputOf(system, part.id) : undefined
  return input?.isCount === true && input.get(system, 0) === 0
}

function writePart(system: Scenario, part: SentencePart): string {
  if (typeof part === 'string') return part
  if (part.kind === 'release') return releaseName(system.variants[0].kafka)
  if (part.kind === 'clients') return part.name
  // A note has a sentence of its own for the settings.
  if (part.kind === 'setting') return ''
  const input = inputOf(system, part.id)
  const value = Number(input?.get(system, 0) ?? inputOf(system, part.fallbackId ?? '')?.get(system, 0))
  return input?.bounds?.unit === 'ms' ? formatMillis(value) : `${formatDecimal(value)} ${part.nounFor(value)}`
}
