// Remedies that are derived from the results of a run. They are tried after the lab's usual remedies.
//
// For example, a call with a timeout of 5 s fails while its first broker is unreachable. The usual remedy, a setup
// timeout of 3 s, is too long for that call, so 1 s is tried. Or Kafka 2.8 waits 540 s, and a variant with 3.6 waits 10
// s. That variant can differ in its settings too, so the upgrade is tried alone.

import { settingKeys } from '../../../base/kafka/settings/form.ts'
import { compareVersions, patchesOf } from '../../../base/kafka/versions.ts'
import { setKafkaRelease } from '../../../base/scenario/edit/edit.ts'
import { inputsOf } from '../../../base/scenario/inputs/inputs.ts'
import { labOf } from '../../../base/scenario/labs.ts'
import type { Scenario } from '../../../base/scenario/scenario.ts'
import { hasSameClients } from '../../causes/releases.ts'
import type { VariantAnswer } from '../../results/analysis.ts'
import { compareReadings, thresholds } from '../../results/compare.ts'
import type { LabModel } from '../../results/labModel.ts'
import { isProblem } from '../../results/measures.ts'
import type { Remedy } from '../../results/remedy.ts'
import type { Run } from '../../results/run.ts'
import type { TodaysRuns } from '../problems/today.ts'
import { createPresentValueReader } from './causeRemedies.ts'

/** Remedies with timeouts that expire before the shortest deadline at which a wait or a record fails. */
export function deadlineRemedies(
  { cases: { model, scenario }, runs }: TodaysRuns,
  { explanations }: VariantAnswer,
): Remedy[] {
  const failedWaits = runs.flatMap(({ readings }) => Object.values(readings).filter((reading) => reading?.fails))
  const limits = Object.values(explanations).map(({ limit }) => (limit?.isTime ? limit : undefined))
  const deadline = Math.min(...[...failedWaits, ...limits].flatMap((each) => (each ? Number(each.value) : [])))
  if (!Number.isFinite(deadline)) return []
  return model
    .remedies(scenario, createPresentValueReader(scenario))
    .flatMap(({ optionsWithin, avoids = [] }) => (optionsWithin ? { options: optionsWithin(deadline), avoids } : []))
}

/** An upgrade to each newer, shipped release whose variant does better in a problem of this one. The oldest is first. */
export function upgradeRemedies({ scenario, readings }: Run, variant: number): Remedy[] {
  const { variants } = scenario
  const improvedIn = (other: number): string[] =>
    Object.entries(labOf(scenario).measures).flatMap(([id, measure]) => {
      const [was, is] = [readings[variant][id], readings[other][id]]
      const isBetter = was && is && compareReadings(measure, was, is, thresholds.otherCase) === 'better'
      return isBetter && isProblem(measure, was) ? id : []
    })
  return (
    variants
      // A variant with another client says nothing about its release.
      .flatMap((each, other) =>
        hasSameClients(each, variants[variant]) ? { kafka: each.kafka, ids: improvedIn(other) } : [],
      )
      .filter(({ kafka }) => patchesOf(kafka).length > 0 && compareVersions(kafka, variants[variant].kafka) > 0)
      .sort((a, b) => compareVersions(a.kafka, b.kafka))
      .map(({ kafka, ids }) => ({ options: [{ kafka }], avoids: ids, reduces: ids, isDesign: true }))
  )
}

/**
 * Returns an upgrade to each newer release that adds a setting, the oldest first. Each is tried alone, and then with the
 * lab's remedies that need its new setting. `problems` are the ids of the measures to improve.
 */
export function newSettingRemedies(model: LabModel, scenario: Scenario, problems: readonly string[]): Remedy[] {
  // The same steps can mean something else in another release, so such a lab lists its own upgrades.
  if (labOf(scenario).steps) return []
  const newerReleases = labOf(scenario).releases.filter(
    ({ id, draft }) => !draft && compareVersions(id, scenario.variants[0].kafka) > 0,
  )
  const knownIds = new Set(settingIdsOf(scenario))
  const remedies: Remedy[] = []
  for (const { id: kafka } of newerReleases.toSorted((a, b) => compareVersions(a.id, b.id))) {
    const upgraded = setKafkaRelease(scenario, 0, kafka)
    const addedIds = settingIdsOf(upgraded).filter((id) => !knownIds.has(id))
    if (addedIds.length === 0) continue
    for (const id of addedIds) knownIds.add(id)
    remedies.push({
      options: [{ kafka }],
      avoids: problems,
      endsSooner: Object.keys(labOf(scenario).measures),
      isDesign: true,
    })
    for (const remedy of model.remedies(upgraded, createPresentValueReader(upgraded))) {
      const options = remedy.options.filter((values) => addedIds.includes(Object.keys(values)[0]))
      if (options.length === 0) continue
      remedies.push({ ...remedy, options: options.map((values) => ({ kafka, ...values })), isDesign: true })
    }
  }
  return remedies
}

const settingIdsOf = (scenario: Scenario): string[] =>
  inputsOf(scenario)
    .map(({ id }) => id)
    .filter((id) => settingKeys.includes(id))
