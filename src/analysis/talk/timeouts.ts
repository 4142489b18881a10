// The talk at #talk/timeouts. test/app/talk/talk.test.tsx checks its figures against the runs and Kafka's defaults.

import type { Talk, TextSlide } from '../../base/talk/talk.ts'

const textSlide = (heading: string, ...lines: string[]): TextSlide => ({ heading, text: lines.join('\n') })

export const timeoutsTalk: Talk = {
  title: 'Kafka’s timeouts in 20 minutes',
  slides: [
    textSlide(
      'Kafka’s timeouts in 20 minutes',
      'Kafka’s servers are called brokers. A client first asks one for metadata, which says where the data is. A producer is a client that sends records.',
      'How long should it wait for a broker that does not answer? At first, Kafka left that to the Linux kernel. We look at three Kafka Improvement Proposals (KIPs): KIP-19 for requests, KIP-601 for connections, and KIP-1236 for controllers.',
      'Each picture is a simulated run, with time from left to right. Click Sliders to try other values.',
    ),
    {
      address: 'refused-or-silent',
      caption:
        'A stopped broker refuses a connection at once. An offline one is silent, so only a timeout ends the wait.',
    },
    textSlide(
      'Without a timeout of its own, a client waits for the kernel',
      'To connect, Linux sends a SYN packet again and again. It gives up after 127 s, or 131 s since Linux 6.5 (tcp_syn_retries).',
      'On an open connection, Linux sends unacknowledged data again for about 15 minutes (tcp_retries2).',
      'Both settings apply to the whole host, so an application cannot choose them for itself.',
    ),
    { address: 'unanswered-request', kind: 'proposal', caption: 'KIP-19 limits the wait for a response' },
    { address: 'unanswered-request', caption: 'request.timeout.ms ends the wait for a response. Its default is 30 s.' },
    {
      address: 'learn/producer',
      caption:
        'Today the producer keeps trying after a timeout, until delivery.timeout.ms expires. Its default is 120 s.',
    },
    {
      address: 'duplicates',
      caption:
        'A request that times out can still be written. With enable.idempotence=true, its retry is no duplicate.',
    },
    { address: 'offline-servers', kind: 'proposal', caption: 'KIP-601 limits the wait for a connection' },
    {
      address: 'offline-servers',
      caption: 'socket.connection.setup.timeout.ms lets the client try the next broker after 10 s.',
    },
    {
      address: 'kip-601/8',
      caption:
        'The first draft had a fixed timeout. Kafka doubles it for each attempt with the same broker, so a slow link still connects.',
    },
    textSlide(
      'Controllers need a timeout too',
      'A few servers, the controllers, keep the cluster’s metadata together. This is called the KRaft quorum. One of them is the leader, and the others send it Fetch requests.',
      'If a follower gets no response within controller.quorum.fetch.timeout.ms, it asks for an election.',
      'But if it has no new records (an idle log), a healthy leader holds each Fetch for up to 500 ms before it answers.',
    ),
    {
      address: 'short-fetch-timeout',
      caption: 'If controller.quorum.fetch.timeout.ms is too short, the followers replace a healthy leader.',
    },
    { address: 'fetch-timeout-and-records', kind: 'proposal', caption: 'KIP-1236 asks for a minimum' },
    {
      address: 'kip-1236/6',
      caption: 'The fetch timeout must cover those 500 ms and a round trip. So distant controllers need more.',
    },
    textSlide(
      'What to set today',
      'Start with the defaults. A shorter timeout notices a failure sooner, but also gives up on a machine that is only slow.',
      'socket.connection.setup.timeout.ms=10000: shorten it only if all your connections open much faster.',
      'request.timeout.ms=30000: keep it above your slowest healthy response, and keep enable.idempotence=true.',
      'delivery.timeout.ms=120000: keep it above the longest outage that records must survive.',
      'controller.quorum.fetch.timeout.ms=2000: never go below 1000, and raise it for distant controllers.',
    ),
  ],
}
