// Causes in a client's settings, its offsets and the order of its calls. None is simulated.

import { fault, tool, type UsualCause } from './parts.ts'

const offsets = tool('consumer-groups', '--describe --group GROUP')

export const usageCauses = {
  'invalid-setting': {
    text: 'The value of a setting is not allowed, or conflicts with another setting',
    confirm:
      'The full error message names the setting. Print the value that the process really gets, because a missing variable can turn into 0, and a number can have the wrong unit.',
  },
  'login-settings': {
    text: 'The JAAS configuration is missing, or does not fit the SASL mechanism',
    confirm:
      'Check that this process really gets `sasl.jaas.config` or the JAAS file, and that `sasl.mechanism` is set. The default mechanism is GSSAPI.',
  },
  'first-join': {
    text: 'The consumer joins without a member ID, as every new consumer does',
    confirm:
      'Check that a successful join follows. If the message keeps repeating, look for another error between the joins.',
    setups: ({ at }) => ({ groups: [fault('start', { at })] }),
  },
  'group-limit': {
    text: 'The group has as many members as the broker allows',
    confirm: `Count the members in ${tool('consumer-groups', '--describe --group GROUP --members')}, and compare that number with \`group.max.size\` or \`group.consumer.max.size\`. A crashed member still counts until its session expires.`,
  },
  'records-deleted': {
    text: 'Retention deleted the records before the consumer read them',
    confirm: `Check whether the first offset in ${tool('get-offsets', '--topic TOPIC --time -2')} is above the offset that the consumer asked for.`,
  },
  'log-replaced': {
    text: 'The topic was created again, or its log was truncated',
    confirm: `Check whether the end offset in ${tool('get-offsets', '--topic TOPIC')} is below the offset that the consumer asked for.`,
  },
  'wrong-seek': {
    text: 'The application seeks to an offset that the partition does not have',
    confirm: 'Look for offsets that the application computes itself, or stores outside Kafka.',
  },
  'never-committed': {
    text: 'The group is new, or its offsets have expired',
    confirm: `Check whether ${offsets} shows a committed offset. When a group has no members, the broker keeps its offsets only for \`offsets.retention.minutes\`.`,
  },
  'nothing-to-commit': {
    text: 'No new offset was stored since the last commit or rebalance',
    confirm: `Check that the offsets in ${offsets} keep advancing. If they do not, check \`enable.auto.offset.store\` and the calls that store offsets.`,
  },
  'partition-revoked': {
    text: 'The application stores an offset, seeks or pauses on a partition that is not assigned to this consumer now',
    confirm:
      'Log the consumer’s assigned partitions when the error happens. With this cause, a rebalance has taken the partition away, or has not assigned it yet.',
  },
  'used-after-close': {
    text: 'The application uses a client that it has closed',
    confirm: 'Look for code that closes the client in a loop, in a deferred call or in another thread.',
  },
  'handler-fails': {
    text: 'The application’s handler throws an error',
    confirm: 'Check whether the stack trace ends in the application’s code, and whether the same offset fails again.',
  },
  'slow-records': {
    text: 'Processing this record and the records before it takes longer than the timeout',
    confirm:
      'Log when the processing of each record starts and ends. Time spent on retries or on a blocked outgoing channel counts too.',
    longer: 'A longer timeout helps, and so does a smaller max.poll.records.',
  },
  'never-acknowledged': {
    text: 'The application neither acknowledges nor rejects the record',
    confirm:
      'Check whether each of these messages names the same offset. Look for a code path that ends without `ack()` or `nack()`.',
  },
  'short-poll': {
    text: 'The poll timeout is too short to connect and fetch records',
    confirm:
      'Check whether the time in the message is a few seconds or less, and whether a retry of the task succeeds.',
    longer: 'A longer timeout helps.',
  },
  'offset-gaps': {
    text: 'There is no record at this offset, because of compaction or a transaction marker',
    confirm:
      'Check whether the same offset fails each time. The setting `spark.streaming.kafka.allowNonConsecutiveOffsets` lets Spark accept such gaps.',
  },
} satisfies { readonly [id: string]: UsualCause }
