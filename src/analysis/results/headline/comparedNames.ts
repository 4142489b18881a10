// The names by which a headline and its notes refer to the compared variants.
//
// A name is free text, so it can stand in a sentence only if we know its grammar. We know that of a release, and of the
// phrases that we generate from a variant's values, such as `acks=1`. So the name "Kafka 3.9, acks=1" has 2 parts that
// fit after "with", if the variant has that release and that value. "Prod, EU" and "the cluster loses zone A" have 1
// part each that does not fit. Such a name is quoted. The names in our presets are written to fit.
//
// "330 s with eager rebalancing" credits the protocol. If the variants also differ in a timeout, that can be false. Their
// names are then quoted too, as the headings of their lanes, and a sentence lists all their differences.

import { memoize } from '../../../base/core/memoize.ts'
import { capitalize, formatList } from '../../../base/core/text/grammar.ts'
import { clientNameOf } from '../../../base/kafka/clients.ts'
import { releaseById, releaseName } from '../../../base/kafka/releases.ts'
import { compareVersions } from '../../../base/kafka/versions.ts'
import { phrasesAfterWith, UNLIMITED_RETRIES } from '../../../base/scenario/edit/nameParts.ts'
import { sourcePresetOf } from '../../../base/scenario/findPreset.ts'
import { changedInputsOf } from '../../../base/scenario/inputs/inputs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import type { Compared, ComparedVariant } from '../result.ts'
import { pairDifferencesOf } from './pairDifferences.ts'
import { asHeading, composedNamesOf, describeValue, type NamePart, NO_FAULT } from './variantNames.ts'

export type NamedVariant = ComparedVariant & {
  /** How a sentence refers to it: `with acks=1`, `in “Prod, EU”`. */
  readonly phrase: string
}

/** A headline names an older release even if all variants have it. */
const isOld = (kafka: string): boolean => compareVersions(kafka, '3.0') < 0

/** Whether 2 names state this many differences. `acks=1` next to `min ISR 2` states neither of them for both. */
function namesAll(names: readonly (readonly NamePart[])[], differences: number): boolean {
  const topics = new Set(names.map((parts) => parts.flatMap(({ topic }) => topic ?? []).join()).filter(Boolean))
  return differences <= 1 || (topics.size <= 1 && names.some(({ length }) => length >= differences))
}

/** `context` is what the compared variants share with each other, but not with all variants. It can be empty. */
export function nameCompared(
  scenario: Scenario,
  compared: Compared,
): { context: string; variants: NamedVariant[]; differences: string | undefined } {
  const parts = partsOfNames(scenario)
  const indexes = compared.filter((each) => each !== undefined)
  const isIn = (variants: readonly number[], { text }: NamePart): boolean =>
    variants.every((index) => parts[index].some((part) => part.text === text))
  const canShorten = indexes.every((index) => parts[index].some((part) => !isIn(indexes, part)))
  const without = (variants: readonly number[], index: number): NamePart[] =>
    parts[index].filter((part) => !(canShorten && isIn(variants, part)))
  const all = [...parts.keys()]
  const context = without(all, indexes[0]).filter((part) => canShorten && isIn(indexes, part))
  const own = indexes.map((index) => without(indexes, index))
  const releases = indexes.map((index) => scenario.variants[index].kafka)
  const namesRelease = own.some((each, n) => each.some(({ text }) => text === releaseName(releases[n])))
  const addsRelease = new Set(releases).size > 1 && !namesRelease && own.every(afterWithOf)
  const differences = indexes.length > 1 ? pairDifferencesOf(scenario, indexes[0], indexes[1]) : []
  const isComplete = namesAll(own, differences.filter(({ isOfRelease }) => !isOfRelease).length - Number(addsRelease))
  function quotedNameOf(n: number): string {
    const name = own[n].map(({ text }) => text).join(', ')
    return `“${afterWithOf(own[n]) === undefined ? name : asHeading(name)}”`
  }
  function phraseOf(n: number): string {
    const [afterWith, release] = [afterWithOf(own[n]), releaseName(releases[n])]
    const fitted = afterWith === NO_FAULT ? 'without a fault' : `with ${afterWith}`
    const name = isComplete && afterWith !== undefined ? fitted : `in ${quotedNameOf(n)}`
    return addsRelease ? `${name} on ${release}` : name
  }
  const namesJavaRelease = own.some((each) =>
    each.some(({ text }) => text === clientNameOf({ kafka: releases[0] }, 'producer')),
  )
  const old =
    releases[0] === releases[1] && !namesRelease && !namesJavaRelease && isOld(releases[0])
      ? [releaseName(releases[0])]
      : []
  return {
    differences: isComplete
      ? undefined
      : `${quotedNameOf(0)} and ${quotedNameOf(1)} differ in ${formatList(differences.map(({ text }) => text))}.`,
    context: [...new Set([...old, ...context.map(({ text }) => text)])].join(', '),
    variants: indexes.map((index, n) => ({
      index,
      name: joinParts(without(all, index).map(({ text }) => text)),
      phrase: phraseOf(n),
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
    return parts.map((part, n) =>
      n < parts.length - 1
        ? part
        : { ...part, text: part.text + suffix, afterWith: part.afterWith && part.afterWith + suffix },
    )
  }),
)

/** The phrases at the start of a name that we would generate for this variant, and then the rest as a whole. */
function partsOfStoredName(scenario: Scenario, index: number, name: string): NamePart[] {
  const { kafka } = scenario.variants[index]
  const release = releaseName(kafka)
  const ofRelease = { text: release, afterWith: releaseById(kafka)?.draft ? `the ${release}` : release }
  const isOurs = (text: string) => sourcePresetOf(scenario)?.scenario.variants.some((variant) => variant.name === text)
  const partsOf = (rest: string): NamePart[] => {
    const isFirst = ({ text }: NamePart): boolean => rest === text || rest.startsWith(`${text}, `)
    // Each list takes longer to make than the one before it.
    const first =
      [ofRelease, { text: UNLIMITED_RETRIES, afterWith: UNLIMITED_RETRIES }].find(isFirst) ??
      phrasesAfterWith(scenario, index).find(isFirst) ??
      valuePhrasesOf(scenario, index).find(isFirst)
    if (!first) return [{ text: rest, afterWith: isOurs(name) || isOurs(rest) ? rest : undefined }]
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
