// Works out which settings of a map in source code apply together. The settings of two branches may never meet, so a
// conflict between them is no mistake. For example:
//
//   props.put("acks", "all");
//   if (fast) props.put("linger.ms", 0);
//   if (secure) props.put("ssl.protocol", "TLS");
//
// This gives two lists of settings, which are called variants here: one with linger.ms and one without it. Both have acks
// and ssl.protocol, because a branch with only such a security setting is not worth a variant of its own.
//
// A branch is major if it has a setting that is worth checking, and then gets a variant. Any other branch is minor, and
// is merged into the common settings, which all variants share.

import { groupBy } from '../../../../base/core/groupBy.ts'
import type { MapEntry } from './codeMap.ts'

/** Matches `bootstrap.servers`, `BootstrapServers` or `metadata.broker.list`. */
export const ADDRESS_KEY = /^(bootstrap\.?servers|metadata\.broker\.list)$/i
/** Matches the settings that no rule relates to others, such as `ssl.protocol` or `client.id`. */
const INDEPENDENT_KEY = /ssl|sasl|secur|serializer|servers|broker.?list|(client|group).?id|debug|schema|interceptor/i
const MAX_MERGED_BRANCHES = 20
/** The path of the entries that are in no branch. */
const NO_BRANCH = ''

/** Returns one list of settings for each way through the branches that is worth checking. */
export function splitIntoVariants(entries: readonly MapEntry[]): MapEntry[][] {
  const entriesByPath = groupBy(entries, joinPath)
  // A function counts as a branch too, since it may never be called. But the one that sets up the map is assumed to
  // run, so its settings are common.
  const setupPath = findSetupPath(entries)
  const branches = [...entriesByPath.values()].filter(([first]) => ![NO_BRANCH, setupPath].includes(joinPath(first)))

  let common = override(entriesByPath.get(NO_BRANCH) ?? [], entriesByPath.get(setupPath) ?? [])
  const minorBranches = branches.filter((branch) => !branch.some(isWorthChecking))
  for (const branch of minorBranches.slice(0, MAX_MERGED_BRANCHES)) common = mergeMinorBranch(common, branch)

  const majorBranches = branches.filter((branch) => branch.some(isWorthChecking))
  const variants = majorBranches.map(([first]) => followPath(common, first.branches, entriesByPath))

  // The common settings are a variant too, unless a branch is always taken or they have nothing to check.
  const hasElse = branches.some(([first]) => joinPath(first).startsWith('else'))
  if (variants.length > 1 && hasElse) return variants
  if (variants.length > 0 && !common.some(isWorthChecking)) return variants
  return [common, ...variants]
}

/** Returns an entry whose value other code replaces with one that is not known. */
export const markAsUnknown = (entry: MapEntry): MapEntry => ({ ...entry, value: undefined, isOverridable: false })

/** Returns an entry whose value other code may replace, but need not. */
export const markAsOverridable = (entry: MapEntry): MapEntry => ({ ...entry, isOverridable: true })

const joinPath = (entry: MapEntry): string => entry.branches.join()

/** Returns whether an entry has a known value, and is a setting that can conflict with others. */
function isWorthChecking({ key, value }: MapEntry): boolean {
  return Boolean(value) && !INDEPENDENT_KEY.test(key)
}

/** Returns the path of the function that sets up a map in a field, which is the only one that sets its address. */
function findSetupPath(entries: readonly MapEntry[]): string {
  const addresses = entries.filter(({ key }) => ADDRESS_KEY.test(key))
  if (addresses.length !== 1) return NO_BRANCH
  const path = joinPath(addresses[0])
  return /^function \d+$/.test(path) ? path : NO_BRANCH
}

/**
 * Adds a minor branch to the common settings. If both set a key, the common entry stays, but can become uncertain. An
 * address becomes unknown. Another value becomes overridable if the branch's value is not known.
 */
function mergeMinorBranch(common: readonly MapEntry[], branch: readonly MapEntry[]): MapEntry[] {
  const markedCommon = common.map((entry) => {
    const replacements = branch.filter(({ key }) => key === entry.key)
    if (replacements.length === 0) return entry
    if (ADDRESS_KEY.test(entry.key)) return markAsUnknown(entry)
    const hasUnknownReplacement = replacements.some(({ value }) => !value)
    return hasUnknownReplacement ? markAsOverridable(entry) : entry
  })
  return override(branch, markedCommon)
}

/** Returns the common settings with those of each branch along a path, from the outermost to the innermost. */
function followPath(
  common: MapEntry[],
  path: readonly string[],
  entriesByPath: ReadonlyMap<string, readonly MapEntry[]>,
): MapEntry[] {
  let settings = common
  for (let depth = 1; depth <= path.length; depth++) {
    const branch = entriesByPath.get(path.slice(0, depth).join()) ?? []
    settings = override(settings, branch)
  }
  return settings
}

/** Returns the settings of `base` whose keys `overrides` lacks, and then all of `overrides`. */
function override(base: readonly MapEntry[], overrides: readonly MapEntry[]): MapEntry[] {
  const overriddenKeys = new Set(overrides.map(({ key }) => key))
  return [...base.filter(({ key }) => !overriddenKeys.has(key)), ...overrides]
}
