// Prepares the runs of the `failover` lab and puts them into words.

import type { LabModel } from '../../analysis/results/labModel.ts'
import { lasting } from '../../analysis/results/remedy.ts'
import type { Trace } from '../../base/core/trace/trace.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import { events } from './explain/events.ts'
import { realRuns } from './realRuns.ts'
import { remedies } from './remedies.ts'
import { coverageRemarks } from './results/coverage.ts'
import { type FailoverRun, failoverRun } from './results/failoverRun.ts'
import { resultOf } from './results/result.ts'
import { statements } from './results/statements.ts'
import { waitsOf } from './results/waits.ts'
import { compile } from './scenario/compile.ts'
import { describe, faultRemarks, settingMarks } from './scenario/remarks.ts'

const runOf = (trace: Trace, scenario: Scenario, variant: number): FailoverRun =>
  failoverRun(trace, compile(scenario, variant))

export const model: LabModel = {
  compile,
  describe,
  settingMarks,
  faultRemarks,
  remedies,
  realRuns,
  resultOf: (trace, scenario, variant) => resultOf(runOf(trace, scenario, variant)),
  statements,
  remarks({ scenario, traces }, variants) {
    const indexes = variants.map(({ index }) => index)
    const adjusted = indexes.flatMap((variant) =>
      settingMarks(scenario, variant).flatMap(({ text, isUnused }) => (isUnused ? [] : text)),
    )
    const runs = indexes.map((variant) => runOf(traces[variant], scenario, variant))
    if (runs.some(({ duplicates, input }) => duplicates.length > 0 && input.producer.config.idempotent))
      adjusted.push(
        'Idempotence does not prevent these duplicates: after a batch fails, the others get new sequence numbers.',
      )
    if (
      runs.some(
        ({ input }) =>
          input.behavior.mode === 'ZooKeeper' && (input.workload.combinedNodes || input.workload.zones > 1),
      )
    )
      adjusted.push('ZooKeeper and its controller do not fail in this simulation.')
    return [...new Set(adjusted)].map((text) => [text])
  },
  verification(scenario) {
    const { config, faults, workload } = compile(scenario, 0)
    const { heartbeatInterval, sessionCheckInterval, lagTime } = config
    const kill = { kind: 'kill', node: 0, at: 2 * heartbeatInterval, on: true }
    const hasLag = faults.some(({ kind }) => kind === 'cut replication') || lagTime < config.sessionTimeout
    return {
      period: Math.max(
        hasLag ? Math.floor(lagTime / 2) : 0,
        heartbeatInterval,
        sessionCheckInterval,
        workload.recordEvery,
      ),
      usualFaults: [
        { label: 'if the leader is killed', fault: kill, measure: 'outage' },
        lasting('if the leader pauses for', 'pause', 5000, 'outage'),
      ],
    }
  },
  waits: (trace, scenario, variant) => waitsOf(runOf(trace, scenario, variant)),
  coverage: coverageRemarks,
  events,
  legend: [
    ['healthy', 'working'],
    ['failed', 'blocked'],
    ['setting', 'setting decides'],
    ['backoff', 'backoff'],
    ['leads', 'leader'],
    ['seeks', 'changing'],
  ],
}
