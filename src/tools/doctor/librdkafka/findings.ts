// Turns the problems of a configuration into findings, with their versions and fixes.

import { isPrivateKey } from '../../../analysis/configFiles/keys.ts'
import { isAddress } from '../../../analysis/configFiles/librdkafka/clients.ts'
import { type Entry, isGuessed, type Section } from '../../../analysis/configFiles/types.ts'
import { formatList } from '../../../base/core/text/grammar.ts'
import { mainNameOf } from '../../../base/kafka/librdkafka/definitions.ts'
import type { LibrdkafkaConfig } from '../../../base/kafka/librdkafka/types.ts'
import { verdictOf } from '../../../base/kafka/librdkafka/verdict.ts'
import type { LibrdkafkaVersion } from '../../../base/kafka/librdkafka/versions.ts'
import { NO_FIX_FOUND, type SettingChange } from '../check.ts'
import { asNumber } from '../guessedKeys.ts'
import type { ReportedFinding } from '../report.ts'
import { diffOf } from '../rewrite/diff.ts'
import { fixesOf, isSameProblem } from './fixes.ts'
import { findMisreadNumbers, type LibrdkafkaProblem, rejectionProblem, warningProblem } from './problems.ts'
import { invalidAcks, lateHeartbeat, noPeriodicCommits, shortTimeouts } from './risks.ts'

/** A number that is misread comes first, because its fix can also resolve a conflict. */
function problemsOf(config: LibrdkafkaConfig): LibrdkafkaProblem[] {
  const verdict = verdictOf(config)
  return [
    ...findMisreadNumbers(config, verdict),
    ...shortTimeouts(config),
    ...verdict.rejections.map((rejection) => rejectionProblem(rejection, config)),
    ...lateHeartbeat(config, verdict),
    ...noPeriodicCommits(config, verdict),
    ...invalidAcks(config, verdict),
    ...verdict.warnings.map(warningProblem),
  ]
}

export const entryFor = ({ entries }: Section, key: string): Entry | undefined =>
  entries.find((entry) => mainNameOf(entry.key) === mainNameOf(key))

/** Without an address, a map in code is only a part of the configuration. A default may then not apply. */
function withDoubt(problem: LibrdkafkaProblem, section: Section): LibrdkafkaProblem {
  const isPart = section.format !== 'properties' && !section.entries.some(isAddress)
  const unset = problem.keys.find((key) => !entryFor(section, key) && key !== 'group.remote.assignor')
  if (!isPart || !unset || problem.severity !== 'broken') return problem
  return {
    ...problem,
    severity: 'risky',
    sentence: [...problem.sentence, ` This assumes that nothing else sets ${unset}.`],
  }
}

/** Returns the finding for a problem. `fix` has the changes that resolve it, if any do. */
function findingOf(
  problem: LibrdkafkaProblem,
  fix: readonly SettingChange[] | undefined,
  section: Section,
): ReportedFinding {
  const { texts, severity, sentence } = withDoubt(problem, section)
  const toFileKey = (key: string): string => entryFor(section, key)?.key ?? key
  const keys = [...new Set([...problem.keys.map(toFileKey), ...problem.keys])]
  const line = problem.keys.map((key) => entryFor(section, key)?.line).find(Boolean)
  let finding: ReportedFinding = { ...texts, severity, keys, sentence }
  if (line !== undefined) finding = { ...finding, line }

  // A file of variables that was not read may already set a key that the fix adds.
  const addition = fix?.find(({ key, value }) => value !== undefined && !entryFor(section, key))
  const unseenChange = section.unseen ? addition : undefined
  if (fix && !unseenChange) {
    const changes = fix.map((change) => {
      const writtenChange = isGuessed(section) ? asNumber(change, entryFor(section, change.key)?.value) : change
      return { ...writtenChange, key: toFileKey(change.key) }
    })
    return { ...finding, fix: { changes, verifiedBy: 'verdict' }, diff: diffOf(section, changes) }
  }
  const noFix = explainMissingFix(problem, unseenChange)
  return noFix ? { ...finding, noFix } : finding
}

function explainMissingFix(problem: LibrdkafkaProblem, unseenChange: SettingChange | undefined): string | undefined {
  if (isPrivateKey(problem.keys[0])) return 'We never propose to change a security setting, an ID or an address.'
  if (unseenChange) return `A fix would have to change ${unseenChange.key}, but its value is not in this file.`
  return problem.candidates.length > 0 ? NO_FIX_FOUND : undefined
}

/**
 * The findings for `config.version`. With `older` versions, the oldest first, a finding names its versions unless it holds
 * for all. A rejection by older versions alone is a finding too.
 */
export function findingsOf(
  section: Section,
  config: LibrdkafkaConfig,
  older: readonly LibrdkafkaVersion[],
): ReportedFinding[] {
  const versions = [...older, config.version]
  // A file of variables that was not read can replace any default.
  const isKnown = ({ keys }: LibrdkafkaProblem): boolean =>
    !section.unseen || keys.every((key) => entryFor(section, key))
  const byVersion = versions.map((version) => problemsOf({ ...config, version }).filter(isKnown))
  const versionsOf = (problem: LibrdkafkaProblem) =>
    versions.filter((_, i) => byVersion[i].some((each) => isSameProblem(each, problem)))
  const withVersions = (problem: LibrdkafkaProblem): LibrdkafkaProblem => {
    const holds = versionsOf(problem)
    const others = versions.filter((version) => !holds.includes(version))
    const says = ` This is true for librdkafka ${formatList(holds)}, but not for ${formatList(others, 'or')}.`
    return others.length > 0 ? { ...problem, sentence: [...problem.sentence, says] } : problem
  }
  const problems = byVersion[older.length]
  const fixes = fixesOf(config, problems, problemsOf)
  const former = byVersion
    .flat()
    .filter((problem, i, all) => problem.rejection && all.findIndex((each) => isSameProblem(each, problem)) === i)
    .filter((problem) => !versionsOf(problem).includes(config.version))
    .map((problem): LibrdkafkaProblem => {
      const isRecent = versionsOf(problem).some((version) => version !== versions[0])
      return { ...problem, severity: isRecent ? 'risky' : 'notable', candidates: [] }
    })
  return [...problems, ...former].map((problem, i) => findingOf(withVersions(problem), fixes[i], section))
}
