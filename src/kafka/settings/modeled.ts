// Describes how each setting is simulated. texts.ts describes what is left out.

import type { SettingKey } from './form.ts'

export const modeledSettings: { readonly [key in SettingKey]: string } = {
  'socket.connection.setup.timeout.ms':
    'Each poll closes every connection in setup that is older than its timeout, strictly. The timeout doubles with each attempt of a node in a row that failed, ±20 % where jitter is on. To 2.8 it covers TCP only, from 3.1 TLS and SASL too.',
  'socket.connection.setup.timeout.max.ms':
    'Where the doubling ends. To 3.6 the jitter comes after the cap and may pass it by 20 %; from 3.7 nothing does.',
  'connections.setup.timeout.ms':
    'The same fixed length for each attempt. Only leastLoadedNode looks at it, so nobody does while no metadata is wanted.',
  'reconnect.backoff.ms':
    'A node that was lost may be connected again only after this, doubled with each failure in a row, ±20 % where jitter is on; constant in 0.8.2 and 0.9. As it stands, without growth, it is also the longest wait of a poll that wants metadata and finds no node for it.',
  'reconnect.backoff.max.ms':
    'Where the doubling ends. If only reconnect.backoff.ms is set, this follows it, as Kafka has it.',
  'request.timeout.ms':
    'Each poll closes the connections of all requests in flight that are older than this, strictly: a request of the metadata, of the API versions, of records or of the caller. No select lasts longer. To 2.0 batches that wait longer expire, too.',
  'max.in.flight.requests.per.connection':
    'A node with so many unanswered requests takes no further one, be it for metadata.',
  'max.block.ms':
    'send() and partitionsFor() wait so long for metadata, then get a TimeoutException; what metadata leaves of it bounds the wait for memory. The client goes on.',
  'metadata.fetch.timeout.ms': 'What bounds send() of 0.8.2, and that of 0.9 where it is set.',
  'timeout.ms': 'In 0.9, where it is set, it stands for request.timeout.ms.',
  'retry.backoff.ms':
    'After a metadata update that failed or arrived, the next one waits for this, and so does a batch after a failed attempt. From 3.7 it doubles with each failure, and with each answer that brought nothing new, ±20 % where jitter is on.',
  'retry.backoff.max.ms': 'Where that doubling ends; from 3.7, no wait passes it.',
  'metadata.max.age.ms': 'So long after the last success an update is due by itself.',
  'metadata.recovery.strategy':
    'rebootstrap: where leastLoadedNode finds no node at all, the client forgets its brokers and begins with its bootstrap servers.',
  'metadata.recovery.rebootstrap.trigger.ms':
    'The same after so long without an update that was due, whatever the nodes are; the connections to the brokers that it knew are closed then.',
  'client.dns.lookup':
    'default: only the first address of a name is tried. Else one address after the other, attempt by attempt, and the name is resolved again after the last.',
  'delivery.timeout.ms':
    'Each turn of the Sender fails the batches that were created so long ago or longer, those in accumulation first, then those in flight; its poll waits no longer than for the next of them. A failed attempt of such a batch is not retried.',
  retries:
    'A batch whose attempt failed with an error that may be retried goes back to the front of its partition, so many times at most.',
  'linger.ms':
    'A batch leaves when it has waited so long, is full, or has another behind it; at once when flush() or close() was called. To 2.0 its waiting time is added to what lets it expire.',
  acks: '0: a request is done when it is written. Else when its answer comes.',
  'controller.quorum.fetch.timeout.ms':
    'The fetch timer of each follower: reset by each good answer to a Fetch, and by nothing else. It is looked at when the raft thread comes round: at its end or after a message. 1.5 F, cut to whole milliseconds, is check-quorum; F/2, cut too, the period of BeginQuorumEpoch from 3.9 on.',
  'controller.quorum.election.timeout.ms':
    'E + a roll of 0 to E - 1, each time a voter enters a state without a leader; what is left of it is inherited as Kafka does. 0 rolls nothing.',
  'controller.quorum.election.backoff.max.ms':
    'To 4.0 the bound of a candidate’s backoff, whose steps and rolls are those of the release; in every release of the wait that EndQuorumEpoch brings to the successors behind the first.',
  'controller.quorum.request.timeout.ms':
    'One request in flight to each node; its slot is free again at sent + Q. In 3.7 nothing wakes the thread for that.',
  'controller.quorum.retry.backoff.ms':
    'A slot whose request failed is free again after this; it neither grows nor varies.',
  'controller.quorum.append.linger.ms': 'From the first append after a drain to the drain into the log.',
  'request.required.acks':
    '0: sent is done. 1: appended is done. n: done when n replicas in the ISR hold the record. Below 0: done when the high watermark has passed it.',
  'min.insync.replicas':
    'With acks=all an append is refused while the ISR has fewer (NOT_ENOUGH_REPLICAS), and a record that the high watermark passes then is not acknowledged. From 3.7 the high watermark does not move then.',
  'unclean.leader.election.enable':
    'Where no in-sync replica is live: true, the first live one in assignment order leads; false, nobody does.',
  'eligible.leader.replicas.version':
    '1: whoever leaves an ISR below min.insync.replicas may lead when the ISR is empty.',
  'replica.lag.max.messages':
    'Step m drops a follower that is more messages behind than this, as far as the leader knows.',
  'replica.lag.time.max.ms':
    'There is no clock here: step s is the look at which a follower has been behind for longer than this.',
  'default.api.timeout.ms':
    'A call of a consumer or an admin client that brings no timeout of its own gives up after so long, whatever its attempts do. Before a client has it (2.0, 2.5), request.timeout.ms stands in its place.',
  'session.timeout.ms': 'What Kafka refuses together with request.timeout.ms (to 1.1) and heartbeat.interval.ms.',
  'heartbeat.interval.ms':
    'What Kafka refuses together with session.timeout.ms. From 2.0 no poll of a consumer is longer, nor longer than 5 s.',
  'fetch.max.wait.ms': 'What Kafka refuses together with request.timeout.ms, to 1.1.',
  'buffer.memory':
    'Where records have a size: what the batches that are not done take together ends here. A send() that needs a new batch and finds too little waits in line until others are done; while one waits, nothing lingers.',
  'batch.size':
    'Where records have a size: what a new batch takes from buffer.memory, or the one record that is larger; and what its records must fit in.',
  'block.on.buffer.full':
    'Of 0.8.2: whether send() waits for memory for ever, or throws a BufferExhaustedException at once. In 0.9, where it is set to true, no wait of send() has an end.',
  'enable.idempotence':
    'What Kafka makes of it together with retries, acks and max.in.flight.requests.per.connection: what it refuses, what follows it, when it gives way. Where it is on, a broker knows a batch again that it has written, and batches that come back keep their order.',
}
