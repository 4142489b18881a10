// Collects what a user reads about a result, and moves a scenario to other releases and clients.

import { headlineText } from '../../src/analysis/answer/headline.ts'
import { headlineOf } from '../../src/analysis/answer/lead.ts'
import { writtenTextsOf } from '../../src/analysis/results/explanations/lines.ts'
import { notesOf } from '../../src/analysis/results/notes/notes.ts'
import type { Run } from '../../src/analysis/results/run.ts'
import { resultLines } from '../../src/analysis/results/text/resultText.ts'
import { twoSidedTimersOf } from '../../src/analysis/sweep/sides/sides.ts'
import { toPlainText } from '../../src/base/core/text/richText.ts'
import { clientRoles, clients } from '../../src/base/kafka/clients.ts'
import { missingClientProblem } from '../../src/base/kafka/settings/settings.ts'
import { configRejectionsOf } from '../../src/base/scenario/configRejections.ts'
import { setClient } from '../../src/base/scenario/edit/clients.ts'
import { setKafkaRelease } from '../../src/base/scenario/edit/edit.ts'
import { componentOf, labOf } from '../../src/base/scenario/labs.ts'
import type { Scenario } from '../../src/base/scenario/scenario.ts'
import { clientRolesOf } from '../../src/base/scenario/variantClients.ts'
import { variantAlone } from '../../src/base/scenario/variantWorld.ts'
import { reasonsIn } from './reasons.ts'

/** Returns one variant of a scenario with each release and each client that can run it. */
export function withEachReleaseAndClient(scenario: Scenario, variant = 0): Scenario[] {
  const alone = variantAlone(scenario, variant)
  const component = componentOf(scenario.world.workload)
  const releases = labOf(scenario).releases.filter(({ id }) => !missingClientProblem(id, component))
  const offeredClients = clientRolesOf(scenario).length > 0 ? clients : clients.slice(0, 1)
  return offeredClients
    .map((client) => clientRoles.reduce((each, role) => setClient(each, 0, role, client), alone))
    .flatMap((each) => releases.map(({ id }) => setKafkaRelease(each, 0, id)))
    .filter((each) => configRejectionsOf(each).length === 0)
}

/** Returns the texts about the only variant of a run. They include Why if the run has an analysis, but no advice. */
export function resultSentencesOf(run: Run): string[] {
  const measures = Object.keys(run.readings[0]).filter((id) => run.readings[0][id])
  const withoutAdvice = { ...run, analysis: run.analysis && { ...run.analysis, advice: [] } }
  return [
    headlineText(headlineOf(run, [0])),
    ...writtenTextsOf(run, [0]),
    ...measures.flatMap((id) => reasonsIn(run, id).map(({ text }) => text)),
    ...notesOf(run, [0]).map(({ text }) => toPlainText(text)),
    // The first line has the variant’s name, which is the user’s own.
    ...resultLines(withoutAdvice, { columns: 2000, hasColor: false }).slice(1),
    ...twoSidedTimersOf(run.scenario).flatMap(({ tradeOff }) => Object.values(tradeOff.words).filter(isText)),
  ]
}

const isText = (value: unknown): value is string => typeof value === 'string'
