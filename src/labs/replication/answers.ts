// The answers to the presets that ask a question, or that check a claim of KAFKA-1555. The mechanisms are in explanations.

import type { PresetAnswers } from '../../analysis/results/result.ts'

export const answers: PresetAnswers = {
  'two-fail': [
    { when: ['v1.lost > 0'], text: 'With these steps, an acknowledged record is lost.' },
    { when: ['v1.acked = 0'], text: 'With these steps, no record is acknowledged, so there is none to lose.' },
    {
      when: [],
      text: 'With these steps, no acknowledged record is lost. Another order of failures can still lose a record.',
    },
  ],
  'kafka-1555-requirements': [
    {
      when: ['v1.lost > 0', 'v2.lost > 0', 'v3.blocked = 1', 'v4.lost > 0'],
      text: 'The ticket is right. With one broker down, acks=3 blocks writes, and acks=1, acks=2 and acks=all each lose at least one record.',
    },
  ],
  'kafka-1555-case-1': [
    {
      when: ['v1.lost > 0', 'v2.lost > 0', 'v3.blocked = 1', 'v4.lost = 0', 'v4.blocked = 0'],
      text: 'The ticket is right about case 1. With acks=0 or acks=1, a write does not wait for any follower. With acks=3, a write needs all three brokers.',
    },
  ],
  'kafka-1555-case-3-1': [
    {
      when: ['v1.lost = 0', 'v1.acked > 0', 'v2.lost = 0', 'v2.acked > 0'],
      text: 'Case 3.1 of the ticket does not happen. C joins the ISR only when it has all committed records.',
    },
  ],
}
