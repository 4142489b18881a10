// What each fault does to TCP, for the page "What is modeled".

import type { FaultKindRecord } from '../../../base/scenario/faultKind.ts'
import type { ClientFaultKind } from '../../../simulation/network/faultKinds.ts'

const unaffected = 'Not affected.'
const retransmitted = 'It is lost. TCP sends it again until it arrives or the kernel gives up.'

type FaultEffects = Pick<FaultKindRecord, 'leavesOut'> & {
  /** What happens to a SYN, an open connection, a request in flight and a response in flight. */
  readonly effects: readonly [syn: string, connection: string, request: string, response: string]
}

export const faultEffects: { readonly [kind in ClientFaultKind]: FaultEffects } = {
  'black hole': {
    effects: [
      'It is lost. A SYN that the kernel sends again after the fault gets through.',
      'It stays open, but nothing arrives on it.',
      retransmitted,
      retransmitted,
    ],
  },
  unreachable: {
    effects: [
      'With ARP, the attempt fails with EHOSTUNREACH 3 s after the first ARP request, or 8 s later if the address was cached. With ICMP, the error arrives after a round trip. ICMP errors are limited to a burst of six, and then to one per second.',
      'Nothing arrives on it. When an ICMP error arrives, the kernel undoes the doubling of the retransmission timeout.',
      retransmitted,
      retransmitted,
    ],
    leavesOut:
      'ICMP errors other than “network unreachable”, “host unreachable” and “port unreachable”, and the error code with which an open connection ends.',
  },
  'backlog full': {
    effects: [
      'The broker’s kernel ignores it. To the client, it looks like a lost SYN.',
      unaffected,
      unaffected,
      unaffected,
    ],
    leavesOut: 'A queue that overflows after the broker’s kernel has already answered the SYN.',
  },
  refuse: {
    effects: [
      'It is refused (RST) after a round trip.',
      'It is reset. The client learns that after the one-way latency.',
      'It is lost with the connection.',
      'It is lost, unless the broker had already sent it.',
    ],
  },
  stop: {
    effects: [
      'It is refused (RST) after a round trip.',
      'It is reset. The broker restarts when the fault ends, without its old connections.',
      'It is lost with the connection.',
      'It is lost, unless the broker had already sent it.',
    ],
    leavesOut: 'An orderly close of the connections (FIN). A clean shutdown is simulated like a crash.',
  },
  pause: {
    effects: [
      'It is accepted, because the kernel keeps running.',
      'Stays open.',
      'The broker’s kernel acknowledges it. The broker responds when it resumes.',
      'It arrives if the broker had already sent it.',
    ],
    leavesOut: 'A listen backlog that fills up while the broker is frozen.',
  },
  mute: {
    effects: [
      'Accepted.',
      'Stays open.',
      'It does not get a response, and blocks all later requests on its connection. The kinds of request that the broker still answers get a response, unless they are blocked in this way.',
      'Arrives.',
    ],
  },
  stall: {
    effects: [
      'Accepted. TCP connects.',
      'A connection that opens during the fault never completes TLS or SASL. Other connections are not affected.',
      'The client does not send requests on a stalled connection.',
      unaffected,
    ],
  },
  'cut link': {
    effects: [
      'The SYN or its SYN-ACK is lost, depending on the direction of the cut.',
      'Nothing arrives in the direction that is cut.',
      'It is lost if its direction is cut when it is sent, or when it would arrive. TCP then sends it again.',
      'It is treated like a request. TCP also sends data again if only the acknowledgment is lost.',
    ],
  },
  'slow link': {
    effects: [
      'The SYN and its answer are each delayed if their direction is slow.',
      'Stays open.',
      'It is delayed. Messages stay in order.',
      'It is delayed. Messages stay in order.',
    ],
  },
  'lose message': {
    effects: [
      'The chosen SYN or SYN-ACK is lost. A SYN that is sent again also counts as a message.',
      'Stays open.',
      'The chosen request is lost, and TCP sends it again. Later requests wait for it.',
      'The chosen response is lost, and TCP sends it again. Later responses wait for it.',
    ],
  },
  'forget connections': {
    effects: [
      unaffected,
      'All its later packets are lost. With the reset option, the host answers the next packet with a reset (RST) instead.',
      'TCP sends it again without success, or it is answered with a reset (RST).',
      'It is lost. With the reset option, it arrives if the broker had already sent it.',
    ],
  },
  'take over': {
    effects: [
      unaffected,
      unaffected,
      'The previous leader responds to PRODUCE with NOT_LEADER_OR_FOLLOWER.',
      unaffected,
    ],
    leavesOut: 'The election. The broker leads from the start of the fault until its end.',
  },
  'no leader': {
    effects: [
      unaffected,
      unaffected,
      'A PRODUCE request gets NOT_LEADER_OR_FOLLOWER. The metadata does not name a leader.',
      unaffected,
    ],
  },
  'answer error': {
    effects: [
      unaffected,
      unaffected,
      'A PRODUCE request gets the chosen error. The broker does not write its records.',
      unaffected,
    ],
  },
  'wrong address': {
    effects: [
      'The attempt fails, unless it goes to the address in bootstrap.servers.',
      unaffected,
      unaffected,
      unaffected,
    ],
    leavesOut: 'A host name that does not resolve, and an address that leads to another broker.',
  },
  'drop idle': {
    effects: [
      unaffected,
      'It is dropped when it reaches the idle limit. A keepalive probe counts as traffic.',
      'It is lost if its connection was dropped.',
      'It is lost if its connection was dropped.',
    ],
  },
  'close idle': {
    effects: [
      unaffected,
      'It is closed when it reaches the idle limit. Keepalive probes do not count as traffic.',
      'It is lost if it arrives after the broker has closed the connection.',
      unaffected,
    ],
    leavesOut:
      'A real broker checks the limit only after each network poll, so it closes the connection slightly later.',
  },
  'new address': {
    effects: [
      'The attempt fails while the client or the JVM’s cache (networkaddress.cache.ttl) has the old address.',
      'Reset.',
      'It is lost with the connection.',
      'It is lost, unless the broker had already sent it.',
    ],
    leavesOut:
      'The caches of DNS servers. To include them, make the fault longer by their cache time. DNS lookups before the run are left out too, although they can make the JVM’s cache expire sooner.',
  },
  'tls mismatch': {
    effects: [
      'Accepted.',
      'A connection that opens during the fault is closed at its first request.',
      'It is lost with the connection.',
      unaffected,
    ],
    leavesOut: 'The OutOfMemoryError that a client without TLS can get if its heap is small.',
  },
  'no topic': {
    effects: [unaffected, unaffected, 'It gets UNKNOWN_TOPIC_OR_PARTITION if it names the topic.', unaffected],
    leavesOut: 'In the simulation, a deleted topic keeps its log.',
  },
  'no coordinator': {
    effects: [unaffected, unaffected, 'It gets COORDINATOR_NOT_AVAILABLE if it names the group.', unaffected],
  },
}
