// The names by which a headline and its notes refer to the compared variants.
//
// A name is free text, so it can stand in a sentence only if we know its grammar. We know that of a release, and of the
// phrases that we generate from a variant's values, such as `acks=1`. So the name "Kafka 3.9, acks=1" has 2 parts that
// fit after "with", if the variant has that release and that value. "Prod, EU" and "the cluster loses zone A" have 1
// part each that does not fit. Such a name is only used as a label: "Prod, EU: Writes stop for 9 s."

import { memoize } from '../../base/core/memoize.ts'
import { capitalize } from '../../base/core/text/grammar.ts'
import { releaseById, releaseName } from '../../base/kafka/releases.ts'
import { phrasesAfterWith } from '../../base/scenario/edit/nameParts.ts'
import { changedInputsOf } from '../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { Compared, ComparedVariant } from './result.ts'
import { asHeading, composedNamesOf, describeValue, type NamePart, UNLIMITED_RETRIES } from './variantNames.ts'

export type NamedVariant = ComparedVariant & {
  /** What sets it apart from the other compared variant, in the form that follows "with". Undefined if there is none. */
  readonly afterWith: string | undefined
}

/** `context` is what the compared variants share with each other, but not with all variants. It can be empty. */
export function nameCompared(scenario: Scenario, compared: Compared): { context: string; variants: NamedVariant[] } {
  const parts = partsOfNames(scenario)
  const indexes = compared.filter((each) => each !== undefined)
  const isIn = (variants: readonly number[], { text }: NamePart): boolean =>
    variants.every((index) => parts[index].some((part) => part.text === text))
  const canShorten = indexes.every((index) => parts[index].some((part) => !isIn(indexes, part)))
  const without = (variants: readonly number[], index: number): NamePart[] =>
    parts[index].filter((part) => !(canShorten && isIn(variants, part)))
  const all = [...parts.keys()]
  const context = without(all, indexes[0]).filter((part) => canShorten && isIn(indexes, part))
  return {
    context: context.map(({ text }) => text).join(', '),
    variants: indexes.map((index) => ({
      index,
      name: joinParts(without(all, index).map(({ text }) => text)),
      afterWith: afterWithOf(without(indexes, index)),
    })),
  }
}

/** What precedes a sentence about one of several variants: `Kafka 2.6: `. */
export const labelOf = ({ name }: Pick<ComparedVariant, 'name'>): string => `${asHeading(name)}: `

/** `Kafka 3.9 (acks=1, retries=0)`. Parentheses are not nested. */
function joinParts([head, ...rest]: readonly string[]): string {
  const details = rest.join(', ')
  return details.includes('(') ? `${head}, ${details}` : details ? `${head} (${details})` : head
}

function afterWithOf(parts: readonly NamePart[]): string | undefined {
  const [{ afterWith: head }, ...rest] = parts
  const fits = head !== undefined && rest.every(({ afterWith }) => afterWith !== undefined)
  return fits ? joinParts([head, ...rest.map(({ text }) => text)]) : undefined
}

const partsOfNames = memoize((scenario: Scenario): NamePart[][] =>
  composedNamesOf(scenario).map(({ own, added, suffix }, index) => {
    const parts = [...(own === undefined ? [] : partsOfStoredName(scenario, index, own.trim())), ...added]
    return parts.map(({ text, afterWith }, n) =>
      n < parts.length - 1 ? { text, afterWith } : { text: text + suffix, afterWith: afterWith && afterWith + suffix },
    )
  }),
)

/** The phrases at the start of a name that we would generate for this variant, and then the rest as a whole. */
function partsOfStoredName(scenario: Scenario, index: number, name: string): NamePart[] {
  const { kafka } = scenario.variants[index]
  const release = releaseName(kafka)
  const ofRelease = { text: release, afterWith: releaseById(kafka)?.draft ? `the ${release}` : release }
  const partsOf = (rest: string): NamePart[] => {
    const isFirst = ({ text }: NamePart): boolean => rest === text || rest.startsWith(`${text}, `)
    // Each list takes longer to make than the one before it.
    const first =
      [ofRelease, { text: UNLIMITED_RETRIES, afterWith: UNLIMITED_RETRIES }].find(isFirst) ??
      phrasesAfterWith(scenario, index).find(isFirst) ??
      valuePhrasesOf(scenario, index).find(isFirst)
    if (!first) return [{ text: rest, afterWith: undefined }]
    return rest === first.text ? [first] : [first, ...partsOf(rest.slice(`${first.text}, `.length))]
  }
  return partsOf(name)
}

/** `fetch timeout 5 s`, which is how What to set names the variant that it adds. */
const valuePhrasesOf = (scenario: Scenario, index: number): NamePart[] =>
  changedInputsOf(scenario).flatMap((input) => {
    const value = input.get(scenario, index)
    const afterWith = value === undefined ? undefined : describeValue(input, value, [value])
    return afterWith ? [afterWith, capitalize(afterWith)].map((text) => ({ text, afterWith })) : []
  })
