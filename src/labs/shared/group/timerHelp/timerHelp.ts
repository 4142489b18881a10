// The texts of the timers in ../timers.ts. Those that differ between the protocols are in classic.ts and
// consumerProtocol.ts.

import type { TimerHelp, TimerHelps } from '../../../../base/core/timerHelp.ts'
import type { GroupWorld } from '../../../../simulation/group/input/world.ts'
import type { GroupTimerId } from '../timers.ts'
import { classicHelp } from './classic.ts'
import { consumerProtocolHelp } from './consumerProtocol.ts'
import { examples } from './examples.ts'

/** @param kafka the release, which decides the words of a log */
export function groupTimerHelp(world: GroupWorld, kafka: string): TimerHelps<GroupTimerId> {
  const isStatic = world.consumers.some(({ instance }) => instance !== undefined)
  const ofProtocol =
    world.config.protocol === 'consumer' ? consumerProtocolHelp : classicHelp(world.behavior, kafka, isStatic)
  return {
    ...ofProtocol,
    poll: { ...pollHelp(isStatic), ...ofProtocol.poll },
    commit: { ...commitHelp, ...ofProtocol.commit },
    'initial-delay': {
      starts: 'when the first consumer joins an empty classic group.',
      stops: 'only when it expires.',
      expiry:
        'If another consumer has joined in this time, the delay starts again. Otherwise, the partitions are assigned.',
      relation: 'All these delays together last at most as long as the rebalance timeout.',
      since: 'Kafka 0.11',
      kip: 'KIP-134',
      source: 'GroupMetadataManager.tryCompleteInitialRebalanceElseSchedule',
      tooShort: examples.deployment,
    },
    'auto-commit': {
      starts: 'with each automatic commit.',
      stops: 'only when it expires.',
      expiry: 'The next poll() commits the records that earlier polls have returned.',
      relation: 'After a crash, the next owner of the partition processes all records since the last commit again.',
      since: 'Kafka 0.9',
      source: 'ConsumerCoordinator.maybeAutoCommitOffsetsAsync; CommitRequestManager.updateTimerAndMaybeCommit',
      tooLong: examples.processedTwice,
    },
    'new-member': {
      starts: 'when a new member’s JoinGroup arrives.',
      stops: 'when all members have joined, or the rebalance timeout expires.',
      expiry: 'The coordinator removes the new member. A consumer that is still running joins again.',
      relation:
        'It replaces the session timeout during the first join, because a new member does not send heartbeats yet.',
      default: '5 min, which no setting changes',
      since: 'Kafka 2.1.1',
      kip: 'KAFKA-7610',
      source: 'GroupMetadataManager.addMemberThenRebalanceOrCompleteJoin',
    },
  }
}

function pollHelp(isStatic: boolean): Omit<TimerHelp, 'source'> {
  return {
    starts: 'again in each poll(), so it runs while the application processes the records.',
    stops: 'when the application calls poll() again.',
    expiry: isStatic
      ? 'The static member stops its heartbeats. It keeps its partitions until its session expires.'
      : 'The consumer leaves the group, and its partitions move. The application finishes its batch, but cannot commit it.',
    relation:
      'This timer detects a slow application, while the session timeout detects a crash. Heartbeats continue during a batch, so a batch can take longer than the session timeout. A batch has up to max.poll.records records.',
    since: 'Kafka 0.10.1',
    kip: 'KIP-62',
    tooShort: examples.slowBatch,
    tooLong: examples.slowMember,
  }
}

const commitHelp: Omit<TimerHelp, 'source'> = {
  starts: 'when the application calls commitSync().',
  stops: 'when the commit succeeds, or fails with an error that a retry cannot fix.',
  expiry: 'commitSync() throws a TimeoutException. The coordinator may still have stored the offsets.',
  relation:
    'It limits all attempts together, while request.timeout.ms limits a single attempt. The time also counts against max.poll.interval.ms.',
  since: 'Kafka 2.0',
  kip: 'KIP-266',
  tooLong: examples.blockedCommit,
}
