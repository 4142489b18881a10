// The panels of the lab `client`.

import type { LabPanels } from '../../panels.ts'
import { FaultFields } from './FaultFields.tsx'
import { World } from './World.tsx'

export { lab } from '../lab.ts'

export const panels: LabPanels = {
  World,
  FaultFields,
  sections: [],
  legend: [
    ['kernel', 'kernel decides'],
    ['setting', 'setting decides'],
    ['backoff', 'backoff'],
    ['healthy', 'connected'],
    ['failed', 'failed'],
  ],
  help: {
    subject: 'The page runs a Kafka client against brokers that misbehave as you ask, millisecond by millisecond',
    colors: [
      ['kernel', 'dotted amber: the kernel decides how long this lasts'],
      ['config', 'blue: a setting of Kafka decides'],
      ['backoff', 'grey, hatched: the client waits before it tries again'],
      ['ready', 'green: the connection carries requests'],
      ['fail', 'red: a fault that you asked for, or what failed'],
      ['fail', 'red, cross-hatched, and a diamond at its end: what the timeout of another request took along'],
    ],
  },
}
