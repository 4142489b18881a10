// The answers to the presets that ask a question, or that compare with a recording. The mechanisms are in explanations.

import type { PresetAnswers } from '../../analysis/results/result.ts'
import { realRuns } from './realRuns.ts'

const real = `${realRuns['recorded-crash'][0].value} ms`

export const answers: PresetAnswers = {
  'slow-poll': [
    {
      when: ['v1.removals > 0', 'v1.max.poll.records × v1.timePerRecord > v1.max.poll.interval.ms'],
      text: 'A batch of {v1.max.poll.records} records at {v1.timePerRecord} each takes longer than max.poll.interval.ms, which is {v1.max.poll.interval.ms}.',
    },
    { when: ['v1.removals > 0'], text: 'The consumer times out, and is removed from the group.' },
    {
      when: ['v1.lagGrowth > 0', 'v1.max.poll.records × v1.timePerRecord > v1.max.poll.interval.ms'],
      text: 'The lag grows until a batch takes longer than max.poll.interval.ms.',
    },
    { when: ['v1.lagGrowth > 0'], text: 'The consumer stays in the group, but cannot keep up with the records.' },
    { when: [], text: 'The consumer calls poll() in time.' },
  ],
  'recorded-crash': [
    {
      when: [`v1.unread < ${real} + v1.heartbeat.interval.ms`, `v1.unread > ${real} - v1.heartbeat.interval.ms`],
      needsUnchanged: true,
      text: `The simulation differs from the real run by less than one heartbeat interval. Partitions are unread for {v1.unread} here, and for {${real}} with real consumers.`,
    },
    {
      when: ['v1.unread > 0'],
      needsUnchanged: true,
      text: `The timing of heartbeats differs in each run. Partitions are unread for {v1.unread} here, and for {${real}} with real consumers.`,
    },
  ],
}
