// The rules that the events of brokers and their controller refer to.

import { defineRulesFrom } from '../../../base/core/trace/rules.ts'
import { keys } from '../input/settingKeys.ts'

const rule = defineRulesFrom(1536)

export const HEARTBEAT_SENT = rule('broker-heartbeat', 'setting', keys.heartbeat)
export const PING_SENT = rule('zookeeper-ping', 'setting', keys.zookeeperSession)
export const SESSION_EXPIRED = rule('broker-session', 'setting', keys.session)
export const ZOOKEEPER_SESSION_EXPIRED = rule('zookeeper-session', 'setting', keys.zookeeperSession)
export const OLD_SESSION = rule('old-session', 'setting', keys.session)
export const OLD_NODE = rule('old-node', 'setting', keys.zookeeperSession)
export const STARTUP = rule('broker-startup', 'world')
export const REGISTRATION = rule('broker-registration', 'client')
export const CONTROLLED_SHUTDOWN = rule('controlled-shutdown', 'client')

export const CLEAN_ELECTION = rule('clean-election', 'client')
export const ELR_ELECTION = rule('elr-election', 'setting', keys.elr)
export const LAST_LEADER_ELECTION = rule('last-leader-election', 'setting', keys.elr)
export const UNCLEAN_ELECTION = rule('unclean-election', 'setting', keys.unclean)
export const NO_CANDIDATE = rule('no-candidate', 'setting', keys.unclean)
export const ISR_REMOVAL = rule('isr-removal', 'client')
export const FOLLOWER_LAGS = rule('follower-lags', 'setting', keys.lagTime)
export const FOLLOWER_JOINS = rule('follower-joins', 'world')
export const METADATA_APPLIED = rule('metadata-applied', 'world')

export const REPLICATION = rule('replica-fetch', 'world')
export const ALL_IN_SYNC = rule('all-in-sync', 'setting', 'acks')
export const TRUNCATION = rule('log-truncation', 'client')
export const QUORUM_STATE = rule('controller-quorum', 'client')
export const CONTROLLER_ELECTED = rule('controller-elected', 'world')
export const RENEWED_SESSION = rule('renewed-session', 'setting', keys.session)
export const REGISTRATION_TIMEOUT = rule('registration-timeout', 'setting', keys.registration)
/** Its setting depends on the variant (scenario/brokerTimeouts.ts). */
export const HEARTBEAT_TIMEOUT = rule('broker-heartbeat-timeout', 'client')
export const SHUTDOWN_TIMEOUT = rule('controlled-shutdown-timeout', 'client')
export const SHRINK_BLOCKS = rule('shrink-blocks', 'setting', keys.lagTime)
export const SHRINK_RESUMES = rule('shrink-resumes', 'world')
export const PREFERRED_ELECTION = rule('preferred-leader-election', 'setting', keys.leaderCheck)
