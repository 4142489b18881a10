// The table of written explanations for a failover.
//
// It explains the measure of the headline if that shows something. Otherwise it explains the worst other problem, such
// as records that fail in a run without duplicates, or else why the faults do no harm.

import {
  type DrawnRun,
  type ExplanationEntry,
  findExplanation,
  type WrittenExplanation,
} from '../../../analysis/results/explanations/table.ts'
import { isBad } from '../../../analysis/results/measures.ts'
import { oldestRecordOf } from '../consumers/results/age.ts'
import type { ReadGap } from '../consumers/results/readRun.ts'
import { handoversOf, outageWithoutLeader, partsWithoutLeader } from '../results/failoverRun.ts'
import { hasConsumers } from '../scenario/types.ts'
import { heartbeatWaitsForController, sessionExpires, sessionIsShorterThanHeartbeat } from './controllers.ts'
import { type Facts, factsOf, type GroupFacts, groupFactsOf } from './facts.ts'
import { recordsFail } from './failedRecords.ts'
import {
  brokerHoldsFetch,
  consumerCommitsTooEarly,
  consumersAreTooSlow,
  consumersFindNewCoordinator,
  groupCountReasonsOf,
} from './group.ts'
import { harmlessEntries } from './harmless.ts'
import { explainPart } from './parts.ts'
import {
  leaderRecognizesRetry,
  lossReasonsOf,
  oldLeaderCannotAcknowledge,
  retryWritesAgain,
  sendBlocks,
} from './records.ts'
import { explainOutage, explainReadGap, withoutEnd } from './waits.ts'

type DrawnFacts = Facts &
  Pick<DrawnRun, 'measure' | 'readings'> & {
    /** Undefined without consumers. */
    readonly group: GroupFacts | undefined
  }

type Entry = ExplanationEntry<DrawnFacts>

const table: readonly Entry[] = [
  sessionIsShorterThanHeartbeat,
  askedProblem,
  preventedProblem,
  otherProblem,
  harmlessFaults,
  shortWait,
]

export function explain({
  trace,
  scenario,
  measure,
  readings,
  comparedKeys,
}: DrawnRun): WrittenExplanation | undefined {
  const group = hasConsumers(scenario) ? groupFactsOf(trace, scenario, comparedKeys) : undefined
  const found = findExplanation(table, {
    ...(group ?? factsOf(trace, scenario, comparedKeys)),
    group,
    measure,
    readings,
  })
  return found && { text: found.text, timers: found.timers ?? [], endedBy: found.endedBy }
}

const ofGroup =
  (entry: ExplanationEntry<GroupFacts>): Entry =>
  ({ group }) =>
    group && entry(group)

const ofGap = (findGap: (facts: GroupFacts) => ReadGap | undefined): Entry =>
  ofGroup((facts) => {
    const gap = findGap(facts)
    return gap && explainReadGap(facts, gap)
  })

const ofGroupCount = (measure: string): Entry => ofGroup((facts) => groupCountReasonsOf(facts, measure).at(0))

/** For each measure, the entries that say why it is above its usual value. The most serious measure is first. */
const entriesByMeasure: { readonly [measure: string]: readonly Entry[] | undefined } = {
  lost: [(facts) => lossReasonsOf(facts).at(0)],
  skipped: [ofGroup(consumerCommitsTooEarly)],
  failed: [recordsFail],
  failedButWritten: [recordsFail],
  outage: [(facts) => facts.longest && explainOutage(facts, facts.longest)],
  readGap: [ofGap(({ longestGap }) => longestGap)],
  unread: [ofGap(({ longestUnread }) => longestUnread)],
  age: [ofGroup(consumersAreTooSlow), (facts) => withoutEnd(ofGap(oldestRecordOf)(facts))],
  duplicates: [retryWritesAgain],
  processedTwice: [ofGroupCount('processedTwice')],
  blocked: [sendBlocks],
  rebalances: [ofGroupCount('rebalances')],
  failedCommits: [ofGroupCount('failedCommits')],
  fetchTimeouts: [ofGroup(brokerHoldsFetch)],
  leaderless: [partitionLacksLeader],
  expired: [(facts) => heartbeatWaitsForController(facts, { from: 0, to: facts.trace.until }), sessionExpires],
}

/** A short wait in these measures is usual after a controlled shutdown, so the faults explain it better than its parts. */
const clientWaits = ['outage', 'readGap', 'unread', 'age']

const explainMeasure = (facts: DrawnFacts, measure: string): WrittenExplanation | undefined =>
  findExplanation(entriesByMeasure[measure] ?? [], facts)

const occurs = ({ readings }: DrawnFacts, measure: string): boolean => {
  const reading = readings[measure]
  return reading !== undefined && reading.value > 0 && reading.severity !== 'none'
}

function askedProblem(facts: DrawnFacts): WrittenExplanation | undefined {
  const { measure, readings } = facts
  const isNotable = clientWaits.includes(measure) ? isBad(readings[measure]) : occurs(facts, measure)
  return isNotable ? explainMeasure(facts, measure) : undefined
}

function preventedProblem(facts: DrawnFacts): WrittenExplanation | undefined {
  if (facts.measure === 'lost') return oldLeaderCannotAcknowledge(facts)
  if (facts.measure === 'duplicates' && facts.failed.length === 0) return leaderRecognizesRetry(facts)
  return undefined
}

function otherProblem(facts: DrawnFacts): WrittenExplanation | undefined {
  for (const measure of Object.keys(entriesByMeasure)) {
    const explanation = isBad(facts.readings[measure]) && explainMeasure(facts, measure)
    if (explanation) return withoutEnd(explanation)
  }
  return undefined
}

function harmlessFaults(facts: DrawnFacts): WrittenExplanation | undefined {
  if (Object.values(facts.readings).some(isBad)) return undefined
  const isHandedOver = handoversOf(facts).length > 0
  const ofCoordinator = facts.group && !isHandedOver ? consumersFindNewCoordinator(facts.group) : undefined
  return ofCoordinator ?? findExplanation(harmlessEntries, facts)
}

function shortWait(facts: DrawnFacts): WrittenExplanation | undefined {
  const measure = [facts.measure, ...clientWaits].find((each) => occurs(facts, each))
  return measure === undefined ? undefined : withoutEnd(explainMeasure(facts, measure))
}

function partitionLacksLeader(facts: Facts): WrittenExplanation | undefined {
  const outage = outageWithoutLeader(facts)
  if (!outage) return undefined
  const parts = facts.partsOf(outage)
  const [part] = partsWithoutLeader(parts)
  return part && withoutEnd(explainPart({ ...facts, part, parts, partition: outage.partition }))
}
