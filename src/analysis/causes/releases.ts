// Names what a newer release changes about a result.

import { code, countWords, type RichText, toPlainText } from '../../base/core/text/richText.ts'
import { clientRoles, usesLibrdkafka } from '../../base/kafka/clients.ts'
import { fixesBetween } from '../../base/kafka/fixes.ts'
import { releasesWith } from '../../base/kafka/settings/settings.ts'
import { compareVersions } from '../../base/kafka/versions.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import { componentOf, labOf } from '../../base/scenario/labs.ts'
import type { Scenario, SwitchName, Variant } from '../../base/scenario/scenario.ts'
import { releaseSwitchValue, setSwitch, switchesOf, switchValue } from '../../base/scenario/switches.ts'
import { librdkafkaClientOf, ownerOf } from '../results/applied.ts'
import { isBad } from '../results/measures.ts'
import type { Run } from '../results/run.ts'
import { settingValue } from '../results/settingValue.ts'
import type { Tester } from '../trials/tester.ts'
import { gainOf } from './gain.ts'
import type { GapDifference } from './gap.ts'
import { FULL_GAIN } from './search.ts'
import type { CauseSubject } from './subject.ts'

export const hasSameClients = (a: Variant, b: Variant): boolean =>
  clientRoles.every((role) => usesLibrdkafka(a, role) === usesLibrdkafka(b, role))

/** A longer statement does not fit into a row. */
const MAX_WORDS = 10

/**
 * A short phrase for a variant's row, or nothing. `differences` explain its gap to the variant `other`, and `keys` are
 * its deciding settings.
 */
export function releaseNoteOf(
  { scenario, model }: Run,
  { index: variant, ...subject }: CauseSubject,
  other: number,
  differences: readonly GapDifference[],
  keys: readonly string[],
): RichText[] {
  const [older, newer] = [other, variant].map((each) => scenario.variants[each].kafka)
  // A draft has no place in the order.
  if (!(compareVersions(older, newer) < 0)) return []
  if (!hasSameClients(scenario.variants[other], scenario.variants[variant])) return []
  const isNew = (key: string): boolean =>
    !librdkafkaClientOf({ ...scenario, variants: [scenario.variants[variant]] }, ownerOf(scenario, key)) &&
    (settingValue(scenario, other, key)?.key !== key ||
      differences.some(({ id, isDefault }) => id === key && isDefault))
  const own = keys.filter(isNew).flatMap((key) => fixesBetween(key, older, newer).slice(0, 1))
  if (own.length > 0) return [[`since ${own[0]}`]]
  return differences
    .filter(({ isDefault }) => isDefault)
    .slice(0, 2)
    .map(({ id, kind, label, values = [] }) => {
      const references = fixesBetween(id, older, newer).join(', ')
      if (kind !== 'switch')
        return ['new default ', code(`${id}=${values[Number(variant > other)]}`), references && ` (${references})`]
      const said = model
        .statements(subject.trace, subject.scenario, subject.measure)
        .find(({ suspects, about }) => suspects.includes(id) && !about?.includes('faults'))?.text
      if (said && countWords(said) <= MAX_WORDS)
        return [...said, references && !toPlainText(said).includes(references) ? ` (${references})` : '']
      return [references ? `changed by ${references}` : `changed: "${label}"`]
    })
}

export const latestReleaseOf = ({ world }: Scenario): string =>
  releasesWith(componentOf(world.workload)).findLast(({ id }) => /^\d/.test(id))?.id ?? ''

/** A behavior that the lab names first for a problem, if the problem is gone with that of the latest release. */
export function* fixedBehaviorOf(
  { scenario, trace, measure, base }: CauseSubject,
  tester: Tester,
): Experiment<SwitchName | undefined> {
  if (!isBad(base.readings[measure])) return undefined
  const named = tester.model.statements(trace, scenario, measure).at(0)?.suspects ?? []
  const [variant] = scenario.variants
  for (const name of switchesOf(scenario, variant.kafka).filter((each) => named.includes(each))) {
    const latest = releaseSwitchValue(latestReleaseOf(scenario), name)
    if (latest === switchValue(variant, name)) continue
    const [after] = yield* tester.measure([{ scenario: setSwitch(scenario, 0, name, latest) }])
    if (after && !isBad(after.readings[measure]) && gainOf(labOf(scenario).measures, measure, base, after) >= FULL_GAIN)
      return name
  }
  return undefined
}
