// The `quorum` lab: leader election in a KRaft quorum.

import { rules } from '../../core/trace/rules.ts'
import { kindOf, restFieldsOf, ruleOf, type Trace, wordAt } from '../../core/trace/trace.ts'
import { controllerReleases, type Release } from '../../kafka/releases.ts'
import { defaultCard } from '../../results/card.ts'
import { formatDurationRange } from '../../results/headlineFormat.ts'
import type { ResultDifference, VariantResult } from '../../results/result.ts'
import type { Scenario, Workload } from '../../scenario/scenario.ts'
import type { Lab, LabEvents, LabForm, LabResults } from '../lab.ts'
import { behavior } from './behavior/switches.ts'
import { displayedRule } from './explain/decidingTimer.ts'
import { faultHadEffect } from './explain/faultEffect.ts'
import { sentence } from './explain/sentences.ts'
import { causes, decided } from './explain/why.ts'
import { faults } from './faults.ts'
import { quorumPresets } from './presets.ts'
import { notOffered } from './releaseNotes.ts'
import { firstEvent, headline } from './results/headline.ts'
import { shortResult } from './results/outcome.ts'
import { quorumResult } from './results/result.ts'
import { quorumVariantDifference, quorumVariantRuns, quorumWorldOf } from './results/variantRuns.ts'
import { proposedBoundMarks } from './scenario/advice.ts'
import { quorumInputOf } from './scenario/compile.ts'
import { decodeQuorum, encodeQuorum } from './scenario/link.ts'
import { worldWithQuorum } from './scenario/presetParts.ts'
import { readQuorum, readQuorumNodes } from './scenario/read.ts'
import { defaultQuorumNode, type Quorum } from './scenario/types.ts'
import type { QuorumWorld } from './scenario/world.ts'
import { HAPPENED, SENT, SPIN } from './trace/events.ts'
import { AT_START, ROLE_AT_START } from './trace/rules.ts'
import { textOf } from './trace/ruleTexts.ts'

/** 3 voters and no faults. */
function newScenario(): Scenario {
  const { id, name } = controllerReleases.findLast(({ draft }) => !draft) as Release
  const variants = [{ name, kafka: id, config: {} }]
  return {
    v: 1,
    lab: 'quorum',
    title: 'My three controllers',
    seed: 1,
    until: 6000,
    world: worldWithQuorum(3, 1),
    variants,
  }
}

const form: LabForm = {
  workloads: ['quorum'],
  world: 'nodes',
  variantWorld: ['latency', 'seed', 'faults'],
  componentOf: () => 'controller',
  releases: controllerReleases,
  notOffered,
  settingMarks: proposedBoundMarks,
  freshNode: defaultQuorumNode,
  readNodes: readQuorumNodes,
  readWorkload: (input, path, nodes, reader) => readQuorum(input, path, nodes.length, reader),
  putWorkload: (workload: Workload, put) => encodeQuorum(workload as Quorum, put),
  takeWorkload: (_, __, take) => decodeQuorum(take),
  newScenario,
  compile: quorumInputOf,
}

const results: LabResults = {
  shortResults: (scenario, traces) => quorumVariantRuns(scenario, traces).map((run, _, all) => shortResult(run, all)),
  headline,
  card: {
    paragraphs: (result) =>
      defaultCard.paragraphs(result).map((paragraph) => ({ ...paragraph, text: [...paragraph.text, '.'] })),
    seeds: ({ least, most, seeds }) =>
      least === most
        ? `${seeds} random seeds: no variation in the time without a working leader`
        : `${seeds} random seeds: ${formatDurationRange(least, most)} without a working leader`,
  },
  resultOf: (trace, scenario, variant): VariantResult =>
    quorumResult(trace, quorumWorldOf(scenario, variant) as QuorumWorld),
  difference: (...of): ResultDifference => quorumVariantDifference(...of) as ResultDifference,
  firstEvent,
}

const events: LabEvents = {
  sentence,
  causes,
  decided,
  ruleText: (trace, row) => textOf(displayedRule(trace, row)),
  deciders: {
    kernel: 'The kernel decides',
    setting: 'A setting decides',
    world: 'The scenario decides, not a timeout',
    client: 'The node decides, not a timeout',
  },
  comparison: {
    // A busy loop does not affect other nodes, so it is not a difference.
    ignores: (kind) => kind === SPIN,
    restOf: comparedFetchFields,
    given(trace, row) {
      if (kindOf(trace, row) === HAPPENED) return 'faults'
      return [rules[AT_START], rules[ROLE_AT_START]].includes(ruleOf(trace, row)) ? 'starts' : undefined
    },
  },
  isMet: faultHadEffect,
}

/**
 * The fields of a Fetch to compare. Omits the high watermark: only newer releases send it, so every Fetch would differ.
 */
function comparedFetchFields(trace: Trace, row: number): readonly number[] | undefined {
  return kindOf(trace, row) === SENT && wordAt(trace, row, 'message') === 'Fetch'
    ? restFieldsOf(trace, row).slice(0, 2)
    : undefined
}

export const lab: Lab = {
  name: 'quorum',
  form,
  behavior,
  faults,
  presets: quorumPresets,
  results,
  events,
  legend: [
    ['leads', 'leader'],
    ['healthy', 'follower'],
    ['seeks', 'candidate'],
    ['setting', 'timer'],
    ['failed', 'failed'],
  ],
}
