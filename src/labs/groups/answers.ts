// The sentences that answer the questions of the presets.

import type { PresetAnswers } from '../../analysis/results/result.ts'
import { realRuns } from './realRuns.ts'

const real = `${realRuns['recorded-crash'][0].value} ms`

export const answers: PresetAnswers = {
  'slow-poll': [
    {
      when: ['v1.removals > 0', 'v1.max.poll.records × v1.timePerRecord > v1.max.poll.interval.ms'],
      text: 'A batch of {v1.max.poll.records} records at {v1.timePerRecord} each takes longer than the poll interval of {v1.max.poll.interval.ms}.',
    },
    { when: ['v1.removals > 0'], text: 'A timeout removes the consumer from the group.' },
    {
      when: ['v1.lagGrowth > 0', 'v1.max.poll.records × v1.timePerRecord > v1.max.poll.interval.ms'],
      text: 'The lag grows until a batch takes longer than max.poll.interval.ms.',
    },
    { when: ['v1.lagGrowth > 0'], text: 'The consumer stays in the group, but cannot keep up with the records.' },
    { when: [], text: 'The consumer calls poll() in time.' },
  ],
  'slow-batch': [
    {
      when: [
        'v1.removals > 0',
        'v1.duplicates > 0',
        'v2.removals > 0',
        'v2.duplicates > 0',
        'v1.unread > v1.max.poll.interval.ms',
      ],
      text: 'The consumer loses its partitions after max.poll.interval.ms. Its batch is not committed, and is processed again.',
    },
  ],
  'consumer-rolling-restart': [
    {
      when: ['v1.rebalances > 0', 'v2.rebalances = 0', 'v2.unread > v1.unread'],
      text: 'Static members avoid all {v1.rebalances} rebalances. In exchange, a partition is unread for {v2.unread} instead of {v1.unread}.',
    },
  ],
  'consumer-gc-pause': [
    {
      when: ['v1.removals > 0', 'v2.removals = 0', 'v1.session.timeout.ms < v2.session.timeout.ms'],
      text: 'The consumer stays only if its session outlasts the pause. The coordinator cannot tell a pause from a crash.',
    },
  ],
  'endless-rebalances': [
    {
      when: [
        'v1.removals > 2',
        'v2.removals = 0',
        'v3.removals = 0',
        'v2.max.poll.records < v1.max.poll.records',
        'v3.max.poll.interval.ms > v1.max.poll.interval.ms',
      ],
      text: 'A smaller batch or a longer poll interval ends the rebalances, because a full batch then finishes in time.',
    },
    {
      when: [
        'v1.removals = 0',
        'v2.removals = 0',
        'v3.removals = 0',
        'v1.max.poll.records × v1.timePerRecord < v1.max.poll.interval.ms',
      ],
      text: 'No consumer is removed. A batch of {v1.max.poll.records} records takes {v1.max.poll.records × v1.timePerRecord} of the {v1.max.poll.interval.ms} allowed.',
    },
  ],
  'heartbeat-interval': [
    {
      when: ['v1.removals > 0', 'v1.fault.1.length < v1.session.timeout.ms'],
      text: 'A pause of {v1.fault.1.length} ends a session of {v1.session.timeout.ms}, because the session timer runs from the last heartbeat.',
    },
  ],
  'recorded-crash': [
    {
      when: [`v1.unread < ${real} + v1.heartbeat.interval.ms`, `v1.unread > ${real} - v1.heartbeat.interval.ms`],
      needsUnchanged: true,
      text: `The simulation is within 1 heartbeat of the real run: {v1.unread} unread here, and {${real}} with real consumers.`,
    },
    {
      when: ['v1.unread > 0'],
      needsUnchanged: true,
      text: `The timing of heartbeats differs in each run: {v1.unread} unread here, and {${real}} with real consumers.`,
    },
  ],
}
