import { expect, test } from 'vitest'
import { command } from '../../support/command.ts'

test('if only 2 shorter timeouts together end an outage sooner, the reason names both', async () => {
  const scenario = {
    lab: 'failover',
    until: '20 s',
    world: { faults: [{ kind: 'black hole', node: 0, at: '5 s' }] },
    variants: [{ kafka: '3.9', config: { 'request.timeout.ms': '10 s' } }],
  }
  const { reason } = JSON.parse((await command('run - --format json', JSON.stringify(scenario))).stdout)
  expect(reason).toContain('a shorter broker.session.timeout.ms and a shorter request.timeout.ms')
})
