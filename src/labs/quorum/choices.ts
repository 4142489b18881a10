// The entry of "Choose a timeout" that opens in this lab. The two followers fetch at the same time, so they can split a vote.

import type { TimeoutChoice } from '../../analysis/choose/choices.ts'

export const choices: readonly TimeoutChoice[] = [
  { lab: 'quorum', owner: 'Controller', name: 'Fetch timeout', key: 'controller.quorum.fetch.timeout.ms', inputs: {} },
]
