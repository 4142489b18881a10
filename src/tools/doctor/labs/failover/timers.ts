// Finds the session timeout and the heartbeat interval that are in force for a server in the user's file.
//
// With KRaft, only the controller reads broker.session.timeout.ms, and only the broker reads broker.heartbeat.interval.ms.
// For example, a server with process.roles=broker sets its session to 30 s. That value does not count. The session is that
// of a controller in the same file, or else the default of 9 s.
//
// A configuration is one server. `given` has the settings that the file sets for it, and `others` the rest of the file.
// `keys.session` and `keys.heartbeat` are the two settings above. A file without process.roles may have either role.

import { mayHaveRole } from '../../../../analysis/configFiles/serverRoles.ts'
import type { RichText } from '../../../../base/core/text/richText.ts'
import { definitionOf } from '../../../../base/kafka/verdicts/definitions.ts'
import type { GivenConfig, Settings } from '../../../../base/kafka/verdicts/types.ts'
import { numberIn } from '../../../../base/kafka/verdicts/verdict.ts'
import { compareVersions } from '../../../../base/kafka/versions.ts'
import type { Mode } from '../../../../simulation/cluster/input/behavior.ts'
import { keys } from '../../../../simulation/cluster/input/settingKeys.ts'
import type { Configuration } from '../../check.ts'
import { showsKRaft, usesZooKeeper } from '../../cluster.ts'
import { repair } from '../../repair.ts'
import { settingIn } from '../../sentences.ts'

/** Returns the configuration with only the timers that are in force as its settings. */
export function withTimersInForce(config: Configuration): Configuration {
  return { ...config, given: timersInForce(config) }
}

/** Returns the values that count. A timer is left out, and so has its default, if the file does not set it for the role that reads it. */
export function timersInForce(config: Configuration): Settings {
  const timers: { [key: string]: Settings[string] } = {}
  for (const key of timerKeys(config)) {
    const reader = readsOwnValue(config, key) ? config : findServerThatReads(config, key)
    const value = reader?.given[key]
    if (value !== undefined) timers[key] = value
  }
  return timers
}

/** Returns the keys of the settings that decide when the session of a broker ends. */
export function timerKeys(config: GivenConfig): readonly string[] {
  return modeIn(config) === 'KRaft' ? [keys.session, keys.heartbeat] : [keys.zookeeperSession]
}

/** Returns whether the server uses KRaft or ZooKeeper. If its release has both and the file shows neither, it is KRaft. */
export function modeIn(config: GivenConfig): Mode {
  const releaseHasKRaft = definitionOf('broker', config.kafka, keys.session) !== undefined
  if (!releaseHasKRaft) return 'ZooKeeper'
  const setsOnlyZooKeeperSession = keys.zookeeperSession in config.given && !showsKRaft(config)
  if (!usesZooKeeper(config) && !setsOnlyZooKeeperSession) return 'KRaft'
  // Kafka 4.0 has removed ZooKeeper.
  return compareVersions(config.kafka, '4.0') < 0 ? 'ZooKeeper' : 'KRaft'
}

/** Returns whether the server's own value of a timer counts. */
export function readsOwnValue(config: GivenConfig, key: string): boolean {
  return mayHaveRole(config, findReadingRole(key))
}

function findReadingRole(key: string): 'controller' | 'broker' {
  return key === keys.session ? 'controller' : 'broker'
}

/** Returns the other server of the same file whose value of a timer counts, or undefined if there is none. */
export function findServerThatReads(config: Configuration, key: string): GivenConfig | undefined {
  // The component `broker` stands for any server. Only one that states its roles is known to be the other kind.
  const readers = config.others
    .filter((other) => other.component === 'broker' && other.given['process.roles'] && readsOwnValue(other, key))
    // Values that Kafka would reject are corrected first.
    .map((other) => repair({ ...config, ...other }).config)
    .toSorted((a, b) => numberIn(a, key) - numberIn(b, key))
  // Of several, take the one that leaves the least margin: the shortest session, or the longest heartbeat interval.
  return key === keys.session ? readers.at(0) : readers.at(-1)
}

/** Returns a sentence to append, about the value that comes from the other role. It is empty if the server has both roles. */
export function describeOtherRole(config: Configuration): RichText {
  const keyOfOtherRole = timerKeys(config).find((key) => !readsOwnValue(config, key))
  if (!keyOfOtherRole) return []
  const role = findReadingRole(keyOfOtherRole)
  const setting = settingIn(withTimersInForce(config), keyOfOtherRole)
  if (findServerThatReads(config, keyOfOtherRole)) return [` A ${role} in this file has `, setting, '.']
  return [` This assumes that the ${role}s have the default, `, setting, '.']
}
