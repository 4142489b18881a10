// Names what a newer release of Kafka changes about a result.
//
// If two releases are compared, the row of the newer one gets a short note, such as "KIP-601 introduced this behavior".
// If a single release has a problem, `findFixedBehavior` tests whether one behavior of the latest release removes it.
// A switch is such a behavior.

import { code, type RichText } from '../../base/core/text/richText.ts'
import { clientRoles, usesLibrdkafka } from '../../base/kafka/clients.ts'
import { fixesBetween } from '../../base/kafka/fixes.ts'
import { releasesWith } from '../../base/kafka/settings/settings.ts'
import { compareVersions } from '../../base/kafka/versions.ts'
import type { Experiment } from '../../base/runs/trial.ts'
import { componentOf, labOf } from '../../base/scenario/labs.ts'
import type { Scenario, SwitchName, Variant } from '../../base/scenario/scenario.ts'
import { releaseSwitchValue, setSwitch, switchesOf, switchValue } from '../../base/scenario/switches.ts'
import { librdkafkaClientOf, ownerOf } from '../results/applied.ts'
import { listReasons } from '../results/explanations/reasons.ts'
import type { LabModel } from '../results/labModel.ts'
import { isBad } from '../results/measures.ts'
import type { Run } from '../results/run.ts'
import { settingValue } from '../results/settingValue.ts'
import type { Tester } from '../trials/tester.ts'
import { gainOf } from './gain.ts'
import type { GapDifference } from './gap.ts'
import { FULL_GAIN } from './search.ts'
import { type CauseSubject, drawnRunOfSubject } from './subject.ts'

const MAX_NOTED_DIFFERENCES = 2

/**
 * Returns short clauses for the row of the subject's variant, if it has a newer release than `otherVariant`. `differences`
 * explain the gap between their results, and `decidingKeys` are the settings that decide the subject's result.
 */
export function releaseNoteOf(
  { scenario, model }: Run,
  subject: CauseSubject,
  otherVariant: number,
  differences: readonly GapDifference[],
  decidingKeys: readonly string[],
): RichText[] {
  const newer = scenario.variants[subject.index]
  const older = scenario.variants[otherVariant]
  // This is also false for a draft, which has no place in the order.
  const isUpgrade = compareVersions(older.kafka, newer.kafka) < 0
  if (!isUpgrade || !hasSameClients(older, newer)) return []
  const listFixes = (id: string): readonly string[] => fixesBetween(id, older.kafka, newer.kafka)
  // The other differences are the user's own values.
  const releaseDifferences = differences.filter(({ isDefault }) => isDefault)

  // The best note names the fix that has added a deciding setting, or has changed its default.
  for (const key of decidingKeys) {
    if (librdkafkaClientOf({ ...scenario, variants: [newer] }, ownerOf(scenario, key))) continue
    const isNewSetting = settingValue(scenario, otherVariant, key)?.key !== key
    const hasNewDefault = releaseDifferences.some(({ id }) => id === key)
    if (!isNewSetting && !hasNewDefault) continue
    const fixes = listFixes(key)
    if (fixes.length > 0) return [[`${fixes[0]} introduced this behavior`]]
  }

  // A difference has the values of both variants, in the order of the scenario.
  const valueIndex = subject.index > otherVariant ? 1 : 0
  return releaseDifferences.slice(0, MAX_NOTED_DIFFERENCES).map((difference) => {
    const references = listFixes(difference.id).join(', ')
    if (difference.kind === 'switch') return describeNewBehavior(model, subject, difference, references)
    const setting = code(`${difference.id}=${difference.values?.[valueIndex]}`)
    return ['this release has the new default ', setting, references ? ` (${references})` : '']
  })
}

/** Returns the lab's few words about a switch, or else names the fixes in `references`, or else the switch. */
function describeNewBehavior(
  model: LabModel,
  subject: CauseSubject,
  { id, label }: GapDifference,
  references: string,
): RichText {
  const clause = listReasons(model, drawnRunOfSubject(subject)).find(
    ({ suspects, gist }) => gist && suspects.includes(id),
  )?.gist
  if (clause) return [references ? `${clause} (${references})` : clause]
  return [references ? `this behavior was changed by ${references}` : `this release changes the behavior "${label}"`]
}

/** Returns whether two variants use the same client, Java or librdkafka, in each role. */
export function hasSameClients(a: Variant, b: Variant): boolean {
  return clientRoles.every((role) => usesLibrdkafka(a, role) === usesLibrdkafka(b, role))
}

/** Returns the id of the latest release that can run a scenario. Only ids that start with a digit count, such as `4.4`. */
export function latestReleaseOf({ world }: Scenario): string {
  const releases = releasesWith(componentOf(world.workload))
  return releases.findLast(({ id }) => /^\d/.test(id))?.id ?? ''
}

/** Returns a switch that the explanation of a problem names, if the problem is gone with its latest value. */
export function* findFixedBehavior(subject: CauseSubject, tester: Tester): Experiment<SwitchName | undefined> {
  const { scenario, measure, base } = subject
  if (!isBad(base.readings[measure])) return undefined
  const suspects = listReasons(tester.model, drawnRunOfSubject(subject)).at(0)?.suspects ?? []
  const [variant] = scenario.variants
  const suspectedSwitches = switchesOf(scenario, variant.kafka).filter((name) => suspects.includes(name))
  for (const name of suspectedSwitches) {
    const latestValue = releaseSwitchValue(latestReleaseOf(scenario), name)
    if (latestValue === switchValue(variant, name)) continue
    const [after] = yield* tester.measure([{ scenario: setSwitch(scenario, 0, name, latestValue) }])
    if (!after || isBad(after.readings[measure])) continue
    if (gainOf(labOf(scenario).measures, measure, base, after) >= FULL_GAIN) return name
  }
  return undefined
}
