// Chooses the fixes of a configuration, so that librdkafka accepts them together.

import { isPrivateKey } from '../../../analysis/configFiles/keys.ts'
import { mainNameOf } from '../../../base/kafka/librdkafka/definitions.ts'
import type { LibrdkafkaConfig } from '../../../base/kafka/librdkafka/types.ts'
import { verdictOf } from '../../../base/kafka/librdkafka/verdict.ts'
import type { SettingChange } from '../check.ts'
import { type LibrdkafkaProblem, rejectionProblem } from './problems.ts'

/** A change can lead to another rejection, which needs its own change. */
const MAX_FOLLOW_UPS = 3

function withChanges(config: LibrdkafkaConfig, changes: readonly SettingChange[]): LibrdkafkaConfig {
  const changed = new Set(changes.map(({ key }) => mainNameOf(key)))
  const added = changes.flatMap(({ key, value }) => (value === undefined ? [] : [[key, value] as const]))
  return { ...config, given: [...config.given.filter(([name]) => !changed.has(mainNameOf(name))), ...added] }
}

export const isSameProblem = (a: LibrdkafkaProblem, b: LibrdkafkaProblem): boolean =>
  a.texts.title === b.texts.title && a.keys.join() === b.keys.join()

/** `changes`, and those that the rejections which they cause need. Undefined if there are none that help. */
function completed(
  config: LibrdkafkaConfig,
  changes: readonly SettingChange[],
  depth = 0,
): readonly SettingChange[] | undefined {
  if (changes.some(({ key }) => isPrivateKey(key))) return undefined
  const before = verdictOf(config).rejections.map(({ reason, keys }) => `${reason} ${keys}`)
  const changed = withChanges(config, changes)
  const caused = verdictOf(changed).rejections.find(({ reason, keys }) => !before.includes(`${reason} ${keys}`))
  if (!caused) return changes
  const [next] = rejectionProblem(caused, changed).candidates
  const isNew = next?.every(({ key }) => changes.every((change) => mainNameOf(change.key) !== mainNameOf(key)))
  return isNew && depth < MAX_FOLLOW_UPS ? completed(config, [...changes, ...next], depth + 1) : undefined
}

/**
 * The changes for each problem, or undefined if none helps. Each fix is tried on top of the earlier ones, and none changes
 * a setting twice. `problemsOf` finds the problems of a changed configuration.
 */
export function fixesOf(
  config: LibrdkafkaConfig,
  problems: readonly LibrdkafkaProblem[],
  problemsOf: (config: LibrdkafkaConfig) => readonly LibrdkafkaProblem[],
): (readonly SettingChange[] | undefined)[] {
  const chosen: (readonly SettingChange[])[] = []
  const touches = (changes: readonly SettingChange[], keys: readonly string[]): boolean =>
    changes.some(({ key }) => keys.includes(mainNameOf(key)))
  return problems.map((problem) => {
    if (problem.candidates.length === 0) return undefined
    const current = withChanges(config, chosen.flat())
    const remaining = (changes: readonly SettingChange[]) =>
      problemsOf(withChanges(current, changes)).find((each) => isSameProblem(each, problem))
    const open = remaining([])
    if (!open) return chosen.find((changes) => touches(changes, problem.keys))
    const changedKeys = chosen.flat().map(({ key }) => mainNameOf(key))
    const changes = open.candidates
      .map((candidate) => completed(current, candidate))
      .find((each) => each && !touches(each, changedKeys) && !remaining(each))
    if (changes) chosen.push(changes)
    return changes
  })
}
