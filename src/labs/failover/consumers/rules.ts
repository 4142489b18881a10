// The rules that the events of a cluster's consumers refer to.

import { defineRulesFrom } from '../../../base/core/trace/rules.ts'
import { REQUEST_KEY, SETUP_KEY } from '../scenario/settingKeys.ts'

const rule = defineRulesFrom(1664)

export const FETCHED = rule('consumer-fetch', 'client')
export const NO_RESPONSE = rule('consumer-request-timeout', 'setting', REQUEST_KEY)
export const NO_CONNECTION = rule('consumer-setup-timeout', 'setting', SETUP_KEY)
export const NEW_METADATA = rule('consumer-metadata', 'client')
export const LOOKUP = rule('coordinator-lookup', 'client')
export const NO_HEARTBEAT_RESPONSE = rule('no-heartbeat-response', 'setting', 'session.timeout.ms')
export const COMMIT_NOT_REPLICATED = rule('commit-not-replicated', 'setting', 'offsets.commit.timeout.ms')
export const GROUP_LOADED = rule('group-loaded', 'world')
export const OVERDUE_SESSION = rule('overdue-session', 'setting', 'session.timeout.ms')
