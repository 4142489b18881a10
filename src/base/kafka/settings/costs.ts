// What a change costs besides the measures of a run. Each is a sentence, by the id of the input.

type Costs = { readonly [id: string]: string | undefined }

/** Also for the safer word of a setting that is no number. */
export const costIfHigher: Costs = {
  acks: 'Each write waits for the followers.',
  'min.insync.replicas': 'Writes fail while fewer replicas than this are in sync.',
  'unclean.leader.election.enable': 'Without an in-sync replica, the partition is offline.',
  'delivery.timeout.ms': 'Waiting records take up buffer.memory for longer.',
  'max.block.ms': 'The calling thread can block for this long.',
  'default.api.timeout.ms': 'The calling thread can block for this long.',
  'max.poll.interval.ms': 'A hung consumer delays a rebalance this long.',
  'partition.assignment.strategy': 'The switch can take 2 rolling restarts.',
  replicas: 'The topic needs more disk space and replication traffic.',
}

export const costIfLower: Costs = {
  'min.insync.replicas': 'An acknowledged record can have fewer copies.',
  'replica.lag.time.max.ms': 'A follower that lags for this long can leave the ISR.',
  'socket.connection.setup.timeout.ms': 'A slower handshake is retried.',
  'request.timeout.ms': 'Without idempotence, retries can duplicate records.',
  'consumer.request.timeout.ms': 'A slower fetch or commit is sent again.',
  'consumer.socket.connection.setup.timeout.ms': 'A slower handshake is retried.',
  'reconnect.backoff.max.ms': 'A broker that is down gets more connection attempts.',
  'retry.backoff.ms': 'The brokers get more retries.',
  'connections.max.idle.ms': 'The client reconnects more often.',
  'heartbeat.interval.ms': 'The coordinator gets more heartbeats.',
  'auto.commit.interval.ms': 'The coordinator gets more commits.',
  'controller.quorum.election.timeout.ms': 'Slower votes start another election.',
  tcp_syn_retries: 'It applies to all connections of the host.',
  tcp_retries2: 'It applies to all connections of the host.',
}
