// The lab `quorum`: who leads a KRaft quorum.

import { FAULT } from '../../core/trace/eventKinds.ts'
import { rules } from '../../core/trace/rules.ts'
import { kindOf, restOf, ruleOf, type Trace } from '../../core/trace/trace.ts'
import { controllerReleases, type Release } from '../../kafka/releases.ts'
import { defaultCard } from '../../results/card.ts'
import { rangeWords } from '../../results/headlineFormat.ts'
import { wordAt } from '../../results/names.ts'
import { type Gap, type Verdict, withSetting } from '../../results/result.ts'
import { settingValue } from '../../results/settingValue.ts'
import type { Scenario, Workload } from '../../scenario/scenario.ts'
import type { Lab, LabEvents, LabForm, LabResults } from '../lab.ts'
import { behavior } from './behavior/switches.ts'
import { quorumWhy } from './explain/causes.ts'
import { decidedBy, ruleTold } from './explain/decidingTimer.ts'
import { isMet } from './explain/faultEffect.ts'
import { sentence } from './explain/sentences.ts'
import { snapText } from './explain/snapText.ts'
import { quorumArmedAt } from './explain/timers.ts'
import { topicOf, topics } from './explain/topics.ts'
import { faults } from './faults.ts'
import { quorum, quorumPresets } from './presets.ts'
import { notOffered, releaseNotes } from './releaseNotes.ts'
import { describe } from './results/describe.ts'
import { quorumSaid } from './results/presetSummaries.ts'
import { quorumVerdict } from './results/result.ts'
import { quorumAnswers, quorumGapIn, quorumWorldOf } from './results/variantRuns.ts'
import { boundOn } from './scenario/advice.ts'
import { quorumOrderOf } from './scenario/compile.ts'
import { putQuorum, quorumIn } from './scenario/link.ts'
import { readQuorum, readQuorumNodes } from './scenario/read.ts'
import { freshQuorumNode, type Quorum } from './scenario/types.ts'
import type { QuorumWorld } from './scenario/world.ts'
import { HAPPENED, SENT, SPIN } from './trace/events.ts'
import { AT_START, ROLE_AT_START } from './trace/rules.ts'
import { textOf } from './trace/ruleTexts.ts'

/** Three voters, and nothing fails. */
function newScenario(): Scenario {
  const { id, name } = controllerReleases.findLast(({ draft }) => !draft) as Release
  const variants = [{ name, kafka: id, config: {} }]
  return { v: 1, lab: 'quorum', title: 'My three controllers', seed: 1, until: 6000, world: quorum(3, 1), variants }
}

const form: LabForm = {
  workloads: ['quorum'],
  world: 'nodes',
  variantWorld: ['latency', 'seed', 'faults'],
  componentOf: () => 'controller',
  releases: controllerReleases,
  releaseNotes,
  notOffered,
  settings: [
    'controller.quorum.fetch.timeout.ms',
    'controller.quorum.election.timeout.ms',
    'controller.quorum.election.backoff.max.ms',
    'controller.quorum.request.timeout.ms',
    'controller.quorum.retry.backoff.ms',
    'controller.quorum.append.linger.ms',
  ],
  settingMarks: boundOn,
  freshNode: freshQuorumNode,
  readNodes: readQuorumNodes,
  readWorkload: (input, path, nodes, reader) => readQuorum(input, path, nodes.length, reader),
  putWorkload: (workload: Workload, put) => putQuorum(workload as Quorum, put),
  takeWorkload: (_, __, take) => quorumIn(take),
  newScenario,
  compile: quorumOrderOf,
}

const LEADERLESS = 'without a working leader'

const results: LabResults = {
  card: {
    longFigure: true,
    paragraphs: (result) => defaultCard.paragraphs(result).toReversed(),
    seeds: ({ least, most, seeds }, { of }) =>
      least === most
        ? undefined
        : `${seeds} seeds: ${rangeWords(least, most)}${of === LEADERLESS ? '' : ` ${LEADERLESS}`}`,
  },
  resultOf: (trace, scenario, variant): Verdict =>
    quorumVerdict(trace, quorumWorldOf(scenario, variant) as QuorumWorld),
  difference: (...of): Gap => quorumGapIn(...of) as Gap,
  answer: (preset, scenario, traces) => quorumSaid(preset, quorumAnswers(scenario, traces)),
  describe,
  // Its runs say themselves what to see first (engine.ts).
  firstEvent: () => undefined,
}

const events: LabEvents = {
  sentence,
  causes: (trace, row, scenario, variant) => quorumWhy(trace, row, quorumWorldOf(scenario, variant)),
  decided: (trace, row, scenario, variant) =>
    withSetting(decidedBy(trace, row, quorumWorldOf(scenario, variant)), (key) => settingValue(scenario, variant, key)),
  ruleText: (trace, row) => textOf(ruleTold(trace, row)),
  deciders: {
    kernel: 'The kernel decides',
    setting: 'A setting decides',
    world: 'The world decides: no timeout ran out for this',
    client: 'The node decides: no timeout ran out for this',
  },
  timers(trace, at, scenario, variant) {
    const world = quorumWorldOf(scenario, variant)
    return world ? quorumArmedAt(trace, at, world.config.requestTimeout) : []
  },
  topics,
  topicOf,
  notable: [['fault begins', 'faults begin']],
  notableOf: (trace, row) => (kindOf(trace, row) === FAULT ? 'fault begins' : undefined),
  snapText,
  comparison: {
    // That a thread spins is a habit of its loop: nobody else acts otherwise for it.
    ignores: (kind) => kind === SPIN,
    restOf: fetchFacts,
    given(trace, row) {
      if (kindOf(trace, row) === HAPPENED) return 'faults'
      return [rules[AT_START], rules[ROLE_AT_START]].includes(ruleOf(trace, row)) ? 'starts' : undefined
    },
  },
  isMet,
}

/** A Fetch tells the high watermark from some release on: that differs in each, and nobody acts otherwise for it alone. */
function fetchFacts(trace: Trace, row: number): readonly number[] | undefined {
  return kindOf(trace, row) === SENT && wordAt(trace, row, 0) === 'Fetch' ? restOf(trace, row).slice(0, 2) : undefined
}

export const lab: Lab = {
  name: 'quorum',
  form,
  behavior,
  faults,
  presets: quorumPresets,
  results,
  events,
}
