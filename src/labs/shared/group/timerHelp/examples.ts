// The presets in which a timer of a group is too short or too long.

import type { TimerExample } from '../../../../base/core/timerHelp.ts'

const lab = 'groups'

export const examples = {
  pause: { lab, preset: 'consumer-gc-pause', text: 'Each GC pause causes a rebalance' },
  crash: { lab, preset: 'consumer-crash', variant: 1, text: 'Nobody reads a crashed consumer’s partitions' },
  batchWithoutHeartbeats: { lab, preset: 'kip-62', text: 'A slow batch gets a healthy consumer removed' },
  frozenCoordinator: {
    lab: 'failover',
    preset: 'healthy-consumer-removed',
    text: 'A broker freezes, and a healthy consumer is removed',
  },
  rareHeartbeats: { lab, preset: 'heartbeat-interval', text: 'A short freeze gets a consumer removed' },
  slowBatch: { lab, preset: 'endless-rebalances', text: 'Full batches cause endless rebalances' },
  slowMember: { lab, preset: 'slow-member', text: 'The whole group waits for one slow consumer' },
  blockedCommit: { lab: 'failover', preset: 'coordinator-freezes', text: 'A frozen coordinator stops the application' },
  deployment: { lab, preset: 'consumer-deployment', text: 'Each new consumer causes a rebalance' },
  processedTwice: { lab, preset: 'processed-twice', text: 'Many records are processed twice after a crash' },
} as const satisfies { readonly [name: string]: TimerExample }
