// A truncated log and a rebootstrap, as the Java clients and librdkafka both report them.

import type { ClientEvent } from '../types.ts'

export const recoveryEvents = {
  'truncation-detected': {
    event: 'other',
    title: 'The consumer detects a truncated log',
    meaning:
      'The leader does not have some records that this consumer has already read. Those records are lost, even with acks=all, and new records can get their offsets.',
    causes: ['unclean-election', 'unflushed-records', 'log-replaced'],
    process: 'consumer',
    shows: 'work',
    run: { situation: 'cluster', endsIn: [{ kind: 'TRUNCATED' }], isOfAnyProcess: true },
  },
  rebootstrap: {
    event: 'other',
    title: 'The client goes back to its bootstrap servers',
    meaning:
      'The client cannot reach any broker that it knows, or does not get metadata from them. So it starts again from its bootstrap servers, which Kafka calls a rebootstrap (metadata.recovery.strategy).',
    timerNote:
      'If all connections have failed, the client does this without waiting for a timer. Otherwise the timer is metadata.recovery.rebootstrap.trigger.ms.',
    causes: ['broker-down', 'bootstrap', 'advertised', 'tls', 'firewall', 'old-address'],
    isMinor: true,
    run: {
      situation: 'rebootstrap',
      endsIn: [{ rule: 'rebootstrapped' }, { rule: 'rebootstrap-triggered' }],
      kafka: '4.0',
      isOfAnyProcess: true,
    },
  },
  'rebootstrap-required': {
    event: 'other',
    title: 'The server asks for a rebootstrap',
    meaning:
      'A broker or a proxy responds that the client’s metadata is stale, and that it should return to its bootstrap servers.',
    causes: ['cluster-replaced', 'wrong-node'],
  },
} satisfies { readonly [id: string]: ClientEvent }
