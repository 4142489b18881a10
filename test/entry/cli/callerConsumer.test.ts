import { expect, test } from 'vitest'
import { replayCallerConsumer } from '../../../src/entry/cli/replay/client/callerConsumer.ts'

const replay = (id: string, what: string, config: object, events: unknown[]) =>
  replayCallerConsumer({ id, input: { what, config }, events })

test.each([
  [
    'an unknown constructor is not replayed',
    'caller/3.9.1',
    'new Consumer',
    'new Consumer was not recorded for any supported release.',
  ],
  ['a case without a release is not replayed', 'caller', 'new KafkaConsumer', 'this release is not supported.'],
  [
    'a release without the client is not replayed',
    'caller/0.10.2.2',
    'new AdminClient',
    'this release is not supported.',
  ],
])('%s', (_, id, what, reason) => {
  expect(replay(id, what, {}, [])).toEqual({ what: 'not built', reason })
})

test.each([
  [
    'a queried setting that is not given has its default',
    {},
    [[0, 'RETURN', 'accepted', 'session.timeout.ms', 1]],
    ['accepted', 'session.timeout.ms', 45_000],
  ],
  ['a recording without events queries no setting', {}, [], ['accepted']],
  [
    'a value out of range throws an exception that is not wrapped',
    { 'request.timeout.ms': -1 },
    [],
    ['rejected', 'ConfigException'],
  ],
])('%s', (_, config, events, outcome) => {
  expect(replay('caller/3.9.1', 'new KafkaConsumer', config, events).got).toEqual([0, 'RETURN', ...outcome])
})
