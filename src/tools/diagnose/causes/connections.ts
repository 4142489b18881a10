// Causes on the way from a client to a broker: addresses, the network and the handshakes.

import { DEFAULT_IDLE_LIMIT } from '../../../base/scenario/faults.ts'
import { fault, IF_LONGER, tool, type UsualCause } from './parts.ts'

const API_VERSIONS = tool('broker-api-versions')
const healthy = [{ world: { latency: 25 } }]

export const connectionCauses = {
  // No message lists it. It is added if its run has the message.
  'too-short': {
    text: 'The timeout is too short, even without a fault',
    confirm:
      'Check whether the error also happens while the brokers are healthy. The simulation assumes a latency of 25 ms each way.',
    longer: 'A longer timeout helps.',
    setups: () => ({ requests: healthy, groups: healthy, quorum: healthy }),
  },
  bootstrap: {
    excludedBy: 'response',
    text: 'bootstrap.servers is wrong, or the brokers are down',
    shownBy: 'the client’s connection errors with their node ID and address',
    confirm: `On the client’s host, run ${API_VERSIONS} for each bootstrap address that the client really uses. With this cause, the command fails for all of them.`,
    longer: 'A longer timeout helps only if the brokers are back in time.',
    inOtherClients: { text: 'The bootstrap address is wrong, or the brokers are down' },
    setups: () => ({ requests: [fault('refuse'), fault('black hole')] }),
  },
  tls: {
    excludedBy: 'response',
    text: 'security.protocol does not match the listener',
    shownBy: '“SSL handshake failed” or “Unexpected Kafka request” in the broker’s log',
    confirm:
      'Compare the client’s TLS and SASL settings with the listener’s entry in `listener.security.protocol.map`. `openssl s_client -connect HOST:PORT` shows whether the port uses TLS. If the client uses TLS and the port does not, or the other way around, the broker logs `SSL handshake failed` or `InvalidReceiveException`. If the listener requires SASL and the client does not use it, the broker logs `Unexpected Kafka request … during SASL handshake`.',
    inOtherClients: { text: 'The client’s use of TLS or SASL does not match the listener' },
    setups: () => ({ requests: [fault('tls mismatch')] }),
  },
  advertised: {
    excludedBy: 'work',
    text: 'advertised.listeners has an address that the client cannot reach',
    shownBy: 'the client’s connection errors with their node ID and address',
    confirm: `On the client’s host, run ${API_VERSIONS}. It lists each advertised address, with an error for each address that it cannot reach.`,
    setups: () => ({
      requests: [
        { ...fault('wrong address'), sendAt: 0 },
        // The first metadata then lacks the topic. With rebootstrap, the seed decides whether more arrives.
        { ...fault('wrong address'), sendAt: 2000 },
        { ...fault('wrong address', { resets: false }), sendAt: 0 },
      ],
    }),
  },
  firewall: {
    text: 'A firewall or a failed host drops packets',
    shownBy: 'connection attempts that time out',
    confirm:
      'While the error lasts, check whether `nc -vz HOST PORT` hangs on the client’s host. If `nc` connects, packets may still be dropped on connections that were already open. In that case, `ss -ti` shows retransmissions on them.',
    longer: 'A longer timeout helps only if the host returns before the timeout expires.',
    setups: ({ at }) => ({ requests: [fault('black hole', { at })] }),
  },
  backlog: {
    text: 'The broker is overloaded, and its queue of new connections is full',
    shownBy: 'connection attempts that time out',
    confirm: 'On the broker’s host, check whether the counter in `nstat -az TcpExtListenOverflows` keeps growing.',
    longer: `${IF_LONGER} the overload.`,
    setups: ({ after }) => ({ requests: [fault('backlog full', { until: after() })] }),
  },
  dns: {
    text: 'The host name does not resolve',
    shownBy: 'the client’s connection errors with their node ID and address',
    confirm:
      'While the error lasts, run `getent hosts HOST` on the same host or in the same container. It prints nothing if the name does not resolve.',
  },
  'dns-outage': {
    text: 'DNS is down, or no longer has a name that resolved before',
    confirm:
      'Check that the broker was running at that time. While the error lasts, `getent hosts HOST` prints nothing on the client’s host. If DNS is down, other names fail too.',
    longer: 'A longer timeout helps only if the name resolves again in time.',
  },
  'old-address': {
    text: 'The broker has a new IP address, and the client still uses the old one',
    shownBy: 'the client’s connection errors with their node ID and address',
    confirm:
      'On the client’s host, check whether `getent hosts HOST` prints a different address from the one that the client uses, and whether a restart of the client helps.',
    longer: `${IF_LONGER} the old address stays in DNS caches.`,
  },
  credentials: {
    excludedBy: 'response',
    text: 'A certificate or a login is rejected',
    shownBy: 'the reason after “Failed authentication” in the broker’s log',
    confirm:
      'If the client cannot verify the broker’s certificate, `openssl s_client -connect HOST:PORT -verify_hostname HOST -CAfile CA.pem` fails too. For CA.pem, use the client’s CA certificates from `ssl.truststore.location` (Java) or `ssl.ca.location` (librdkafka). If the broker rejects the client, the broker logs `Failed authentication`.',
  },
  'slow-connect': {
    text: 'DNS and the TLS handshake take longer than the timeout',
    confirm:
      'Check whether some connection attempts succeed. `time openssl s_client -connect HOST:PORT < /dev/null` shows how long a connection usually takes to open.',
    longer: 'A longer timeout helps.',
  },
  'empty-proxy': {
    text: 'A proxy accepts the connection, but has no broker behind it',
    shownBy: 'the log of the proxy',
    confirm: `Check whether \`nc -vz HOST PORT\` succeeds while ${API_VERSIONS} fails. A published Docker port behaves like this if the broker listens only on localhost inside its container.`,
    longer: 'A longer timeout helps only if a broker returns before the timeout expires.',
  },
  'proxy-closed': {
    text: 'A proxy, a load balancer or a service mesh closed the connection',
    shownBy: 'the log of the proxy',
    confirm:
      'Check that the broker was running and did not log an error at that time. A client that connects directly to the broker is not affected.',
  },
  'listener-address': {
    excludedBy: 'response',
    text: 'The broker listens on another address, or its port is not published',
    shownBy: '“Awaiting socket connections” in the broker’s log',
    confirm:
      'Run `ss -ltn` on the broker’s host. With this cause, the port is missing, or is open only on another address. The broker’s `listeners` setting decides the address.',
  },
  'other-service': {
    excludedBy: 'response',
    text: 'One side does not speak Kafka’s protocol, but another one such as HTTP',
    confirm:
      'Check that the client uses the port of a Kafka listener, and that health checks and scrapers do not send HTTP to such a port.',
  },
  'idle-dropped': {
    text: 'A load balancer or NAT dropped the idle connection',
    shownBy: 'the time of the client’s last request before the error',
    confirm:
      'Check whether the error hits only the first request on a connection that was idle for minutes. The usual fix is to set `connections.max.idle.ms` below the idle limit of the load balancer or NAT.',
    inOtherClients: {
      confirm:
        'Check whether the error hits only the first request after minutes without traffic. TCP keepalive prevents the error if its interval is below the idle limit of the load balancer or NAT.',
    },
    setups: () => {
      const sendAt = DEFAULT_IDLE_LIMIT + 20_000
      const reset = fault('forget connections', { at: DEFAULT_IDLE_LIMIT, resets: true })
      return {
        requests: [
          { ...fault('drop idle'), sendAt },
          { ...reset, sendAt },
        ],
      }
    },
  },
  'idle-closed': {
    text: 'The client or the broker closed an idle connection',
    shownBy: 'the times of the disconnects',
    confirm:
      'Check that the connection closes after being idle for `connections.max.idle.ms` (the client’s or the broker’s, whichever is shorter), and that all requests succeed. The disconnect is harmless only if both are true.',
    longer: 'If all requests succeed, you do not need to change anything.',
    inOtherClients: {
      text: 'The broker closed an idle connection',
      confirm:
        'Check that the connection closes after being idle for the broker’s `connections.max.idle.ms`, and that all requests succeed. The disconnect is harmless only if both are true.',
    },
  },
  'slow-link': {
    text: 'The network is too slow for the amount of data in a fetch',
    confirm: 'Check whether the consumer’s metric `fetch-latency-max` is close to `request.timeout.ms`.',
    longer: 'A longer timeout helps, and so does a smaller fetch.max.bytes.',
  },
  'metadata-dropped': {
    since: '3.8',
    text: 'The brokers are down or unreachable, and the client discarded its metadata when it went back to its bootstrap servers',
    shownBy: '“Rebootstrapping with” in the client’s log',
    confirm:
      'Look for `Rebootstrapping with` in the client’s log, after its connections fail. Since Kafka 4.0, the client goes back to its bootstrap servers like this by default. If the brokers were running, check their advertised addresses. With `metadata.recovery.strategy=none`, the producer keeps its metadata, and send() buffers the records of known topics. But then the client cannot recover if all brokers get new addresses.',
    longer: 'A longer timeout helps only if a broker returns before the timeout expires.',
    setups: ({ after }) => ({
      requests: [
        {
          ...fault('stop', { at: 3000, until: after() + 23_000 }),
          config: { 'metadata.recovery.strategy': 'rebootstrap' },
          workload: { calls: [0, 23_000].map((at) => ({ what: 'send', at })) },
        },
      ],
    }),
  },
  'wrong-node': {
    text: 'The advertised address of a broker leads to another broker',
    confirm:
      'Compare `advertised.listeners` of all brokers. Each broker needs its own host or port, even behind a load balancer.',
  },
  'cluster-replaced': {
    text: 'The cluster was created again, or DNS or a proxy now leads to a different cluster',
    confirm: 'Compare `Cluster ID` in the client’s log with `cluster.id` in the `meta.properties` of the brokers.',
  },
} satisfies { readonly [id: string]: UsualCause }
