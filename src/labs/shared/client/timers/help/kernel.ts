// The texts of the kernel's timers. tcp(7) and arp(7) have the first release of each sysctl.

import { formatResultDuration } from '../../../../../base/core/text/duration.ts'
import type { TimerHelps } from '../../../../../base/core/timerHelp.ts'
import { dataSchedule, retransmissionTimeout } from '../../../../../base/kafka/kernel/dataSchedule.ts'
import { commonKernelDefaults, kernelDefaults, kernelName } from '../../../../../base/kafka/kernel/releases.ts'
import { synSchedule } from '../../../../../base/kafka/kernel/synSchedule.ts'
import { timersOf } from '../../../../../base/kafka/kernel/timerWheel.ts'
import type { Kernel } from '../../../../../base/kafka/kernel/types.ts'
import type { DescribedClient } from './describedClient.ts'

type Id = 'syn-retries' | 'tcp-retries' | 'retransmission' | 'keepalive' | 'arp'

export const ONLY_DEBUG = 'The client logs this message at DEBUG, so you do not see it at the usual INFO level.'

const since = 'Linux 2.2'
const WRITE_TIMEOUT = 'tcp_write_timeout in net/ipv4/tcp_timer.c; tcp(7)'

export const kernelHelp = (
  { hasRequestTimeout, hasSetupTimeout, isSince }: DescribedClient,
  kernel: Kernel,
): TimerHelps<Id> => ({
  'syn-retries': {
    starts: 'when the kernel sends the first SYN of a connection attempt.',
    stops: 'when the broker accepts or refuses the connection, or the client closes the socket.',
    expiry:
      'The connection attempt fails, and the client tries again after the reconnect backoff. The time limit depends on the kernel’s version. By default, it is 127 s in Linux 3.7 to 6.4, and 131 s since Linux 6.5.',
    relation: hasSetupTimeout
      ? 'It runs at the same time as the setup timeout, and the attempt fails when the first of the two expires. By default, the setup timeout expires first.'
      : 'Before Kafka 2.7, which adds the setup timeout, this is the only limit that applies to every connection attempt.',
    log: 'java.net.ConnectException: Connection timed out',
    logLevel: isSince('0.9.0') ? ONLY_DEBUG : undefined,
    default: synDefaultOf(kernel),
    since,
    source: WRITE_TIMEOUT,
    sourceIn: null,
    tooLong: { lab: 'client', preset: 'syn-retries', text: 'An offline broker delays a Kafka 2.6 client by 127 s' },
  },
  'tcp-retries': {
    starts: 'when the kernel sends data on an open connection.',
    stops: 'when the other host’s kernel acknowledges the data, or the client closes the socket.',
    expiry:
      'The kernel closes the connection, which fails all requests on it. The broker may have received those requests already.',
    relation: hasRequestTimeout
      ? 'By default, the request timeout expires much earlier. This timer does not detect a frozen broker, because the broker’s kernel still acknowledges data.'
      : 'Before Kafka 0.9, which adds the request timeout, this is the only limit on a request. A frozen broker’s kernel still acknowledges data, so a request to a frozen broker waits forever.',
    log: 'java.io.IOException: Connection timed out',
    logLevel: isSince('0.9.0') ? ONLY_DEBUG : undefined,
    default: dataDefault(),
    since,
    source: WRITE_TIMEOUT,
    sourceIn: null,
    tooLong: {
      lab: 'requests',
      preset: 'unanswered-request',
      text: 'With Kafka 0.8.2, a record fails only after 927 s',
    },
  },
  retransmission: {
    starts: 'when the kernel sends a SYN or data.',
    stops: 'when the other host acknowledges it.',
    expiry:
      'The kernel sends the packet again. The wait doubles, up to 120 s by default. Since Linux 6.5, the first few waits for a SYN do not double.',
    relation:
      'The kernel’s limits on SYN retries and data retries decide how often a packet is sent again. The first retransmission of data (the loss probe) does not count toward the limit, so tcp_retries2=15 usually gives 16 retransmissions.',
    default: 'for data, the round trip plus 200 ms, or up to three round trips on a new connection',
    source: 'tcp_retransmit_timer in net/ipv4/tcp_timer.c; RFC 6298',
    sourceIn: null,
  },
  keepalive: {
    starts: 'when the last packet arrives on a connection that has no unacknowledged data.',
    stops: 'when the next packet arrives, such as the response to a probe.',
    expiry: 'None of the keepalive probes got an answer, so the kernel closes the connection.',
    relation:
      'The Java client enables keepalive, but uses the kernel’s intervals. By default, connections.max.idle.ms closes an idle connection long before the first probe. A load balancer’s idle limit is usually shorter too.',
    default: '2 h, and then 9 probes 75 s apart',
    since,
    source: 'tcp_keepalive_timer in net/ipv4/tcp_timer.c; tcp(7)',
    sourceIn: null,
  },
  arp: {
    starts: 'when the kernel asks for the hardware address of a host in the same subnet.',
    stops: 'when the host replies.',
    expiry: 'The connection attempt fails with “No route to host”.',
    default: '3 requests, 1 s apart',
    since,
    source: 'neigh_timer_handler in net/core/neighbour.c; arp(7)',
    sourceIn: null,
  },
})

const { rtoMax, dataRetries } = commonKernelDefaults

/** Undefined for a kernel that is defined only by its connect timeout. */
function synDefaultOf(kernel: Kernel): string | undefined {
  if (!('release' in kernel)) return undefined
  const { synRetries: retries, linearTimeouts: linear, initialRto } = kernelDefaults(kernel.release)
  const { givesUpAfter } = synSchedule({ retries, linear, initialRto, rtoMax, userTimeout: 0 }, timersOf(undefined))
  return `${retries}, which is ${formatResultDuration(givesUpAfter)} in ${kernelName(kernel.release)}`
}

/** The round trip within a data center, in ms. */
const ROUND_TRIP = 2

function dataDefault(): string {
  const timers = { retries: dataRetries, rtoMax, userTimeout: 0 }
  const { givesUpAfter } = dataSchedule(timers, retransmissionTimeout(ROUND_TRIP))
  return `${dataRetries}, which is about ${formatResultDuration(givesUpAfter)}`
}
