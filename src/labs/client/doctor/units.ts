// Shows what a timeout that was meant in seconds does to a client of a healthy cluster.

import { formatDuration } from '../../../core/text/duration.ts'
import { code, type RichTextParts } from '../../../core/text/richText.ts'
import type { Check } from '../../../doctor/check.ts'
import { runTrial } from '../../../doctor/trial.ts'
import { SLOW_LATENCY, unitCheck, unitFixesOf, unitOutcomeOf } from '../../../doctor/units.ts'
import { world } from '../presets/world.ts'
import { produceWorkload, sendAt } from '../requests/presets/parts.ts'
import { resultOf } from '../requests/results/result.ts'
import { connectionAttemptsIn } from '../results/connectionAttempts.ts'
import { clients } from './parts.ts'

const UNTIL = 130_000

export const clientUnitCheck: Check = {
  ...unitCheck,
  components: clients,
  async examine(config, run) {
    const outcome = unitOutcomeOf(config)
    if (!outcome || outcome.severity === 'fine') return outcome
    const { component: kind } = config
    const isCall = kind === 'consumer' || kind === 'admin'
    const workload = isCall ? { kind, known: false } : produceWorkload([sendAt()], { topicKnown: false })
    const trial = await runTrial(config, run, {
      lab: 'requests',
      title: `A healthy broker with ${SLOW_LATENCY} ms latency`,
      seed: 1,
      until: UNTIL,
      world: world(1, 0, { latency: SLOW_LATENCY, workload }),
      measure: (trace, scenario) => ({
        ...resultOf(trace, scenario),
        hasLostConnection: connectionAttemptsIn(trace, trace.rows).some(({ end }) => end.endsWith('timeout')),
      }),
      isGood: ({ tone, hasLostConnection }) => tone === 'good' && !hasLostConnection,
      candidates: unitFixesOf(config),
    })
    if (!trial?.after) return outcome
    const { scenario, before, after, fix } = trial
    const subject = code(kind === 'producer' ? 'send()' : kind === 'admin' ? 'listTopics()' : 'partitionsFor()')
    const describeRun = (verb: string, ms: number | undefined): RichTextParts => [
      subject,
      ms === undefined
        ? ` does not complete within ${formatDuration(UNTIL)}.`
        : ` ${verb} after ${formatDuration(ms)}.`,
    ]
    const effect = [
      ` With a healthy broker and ${SLOW_LATENCY} ms latency, `,
      ...describeRun(before.tone === 'good' ? 'succeeds only' : 'fails', before.headline),
    ]
    const { severity, keys, sentence } = outcome
    return {
      severity,
      keys,
      sentence: [...sentence, ...effect],
      scenario,
      fix,
      withFix: describeRun('succeeds', after.headline),
    }
  },
}
