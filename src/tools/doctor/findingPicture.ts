// Prepares the picture of a finding about a configuration file: which variants of its run are drawn, which timers they
// have, and where each value comes from.
//
// A check runs the file and its fix as two variants of one scenario, and writes its sentence from those runs. The picture
// draws the same variants, so both have the same figures. For a file with max.block.ms=5000 on line 6:
//
//   Your file      Setup timeout (default)   max.block.ms (line 6)
//   With the fix   Setup timeout (new)       max.block.ms (line 6)
//
// A file that Kafka rejects cannot run. Its rejection has only the variant of the fix, and the other findings run the
// corrected values.
//
// A scenario identifies a setting by the id of its input, which is the name that the Java client has for it. A file for
// librdkafka has other names, such as socket.timeout.ms for request.timeout.ms.

import { questionOf, timersBehind } from '../../analysis/results/picture/pictureQuestion.ts'
import { type TimelineLanes, timelineLanesOf } from '../../analysis/results/picture/timelineLanes.ts'
import type { Run } from '../../analysis/results/run.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import type { Lane, LaneGroup } from '../../base/core/lanes/lane.ts'
import { type Timer, timerWithKey } from '../../base/core/timers.ts'
import { settingKeysIn } from '../../base/kafka/settings/form.ts'
import { javaEquivalents } from '../../base/kafka/settings/librdkafkaKeys.ts'
import { settingOf } from '../../base/kafka/settings/settings.ts'
import { componentOf } from '../../base/scenario/labs.ts'
import type { PictureQuestion } from '../../base/scenario/pictureQuestion.ts'
import type { Scenario, Variant } from '../../base/scenario/scenario.ts'
import { withOnlyVariant } from '../../base/scenario/variantWorld.ts'
import { CORRECTED, type Fix, type SettingChange } from './check.ts'
import { inputIdOf } from './librdkafka/inputIds.ts'
import type { ReportedFinding, SectionReport } from './report.ts'
import { GIVEN, INTENDED } from './trial.ts'

const YOUR_FILE = 'Your file'
const WITH_FIX = 'With the fix'

/** The fewest timers that are drawn for a variant, if there are that many. */
const MIN_TIMERS = 2

/** Splits a finding that was merged from several, because one change resolves them all. Each part has its own run. */
export function splitMergedFinding(finding: ReportedFinding): ReportedFinding[] {
  if (!finding.parts) return [finding]
  const [firstPart, ...otherParts] = finding.parts.map((part) => keepOnlyMergedFix(part, finding.fix))
  // The first part speaks for the fix of all.
  const { diff, noFix } = finding
  let mainPart = firstPart
  if (diff) mainPart = { ...mainPart, diff }
  if (noFix) mainPart = { ...mainPart, noFix }
  return [mainPart, ...otherParts]
}

/**
 * Returns a part without its diff. It keeps its fix only if that equals the merged fix. Otherwise it also loses the
 * texts about the result (`withFix`) and the caveat of its own fix.
 */
function keepOnlyMergedFix({ diff: _, ...part }: ReportedFinding, mergedFix: Fix | undefined): ReportedFinding {
  if (mergedFix && isEqual(part.fix?.changes, mergedFix.changes)) return part
  return { ...part, fix: undefined, withFix: undefined, caveat: undefined }
}

/** Returns whether the run has the file next to its fix, so that its picture says what the sentences say. */
export function comparesWithFix({ scenario, fix }: ReportedFinding): boolean {
  if (!fix || !scenario) return false
  return scenario.variants.length === 2 && scenario.variants[0].name === GIVEN
}

/** Returns the scenario to draw for a finding. It leaves out a fix that is no longer offered, and is undefined if nothing is left. */
export function chooseFindingScenario({ scenario, fix }: ReportedFinding): Scenario | undefined {
  if (!scenario) return undefined
  const variants = scenario.variants.map((variant, index) => ({ ...variant, name: nameInPicture(variant, index) }))
  const renamed = { ...scenario, variants }
  const hasWithdrawnFix = !fix && variants.some(({ name }) => name === WITH_FIX)
  if (!hasWithdrawnFix) return renamed
  return variants.length > 1 ? withOnlyVariant(renamed, 0) : undefined
}

/** Returns the picture's name for a variant of a check. Any later variant is a fix, unless it has the value that the user intended. */
function nameInPicture({ name }: Variant, index: number): string {
  const isFix = name === CORRECTED || (index > 0 && name !== INTENDED)
  if (isFix) return WITH_FIX
  return name === GIVEN ? YOUR_FILE : name
}

/** A variant has `clients` only if its file is for librdkafka. */
const usesLibrdkafka = ({ clients }: Variant): boolean => clients !== undefined

/** Returns the id of the input for a setting's name in the file. */
export function findInputId(variant: Variant, name: string): string | undefined {
  if (usesLibrdkafka(variant)) return inputIdOf(name)
  return javaEquivalents.get(name) ?? name
}

/**
 * Returns the measure and the timers to draw: those of the finding's settings and of its fix, and those that decide the
 * result. `groups` has the lanes of each variant.
 */
export function findingQuestionOf(finding: ReportedFinding, run: Run, groups: readonly LaneGroup[]): PictureQuestion {
  // The usual timers are those that the picture of this run would have without a finding. Of them, only those that
  // decide the result are drawn, and others only to reach the minimum.
  const { measure, timers: usualIds } = questionOf(run, groups)
  const labTimers = run.model.timers?.(run.scenario, 0) ?? []
  const idsOfFinding = findTimersOfFinding(finding, run.scenario.variants[0], labTimers, groups)
  const decidingIds = groups.flatMap((group, variant) => timersBehind(run, group, variant, measure))

  const drawnIds = new Set([...idsOfFinding, ...usualIds.filter((id) => decidingIds.includes(id))])
  for (const id of usualIds) {
    if (drawnIds.size < MIN_TIMERS) drawnIds.add(id)
  }
  return { measure, timers: labTimers.map(({ id }) => id).filter((id) => drawnIds.has(id)) }
}

/** Returns the id of the main timer of each setting in the finding or its fix, if that timer runs in some variant. */
function findTimersOfFinding(
  { keys, fix }: ReportedFinding,
  variant: Variant,
  labTimers: readonly Timer[],
  groups: readonly LaneGroup[],
): string[] {
  const changedKeys = fix?.changes.map(({ key }) => key) ?? []
  const periods = groups.flatMap((group) => group.periods ?? [])
  const ids: string[] = []
  for (const name of [...keys, ...changedKeys]) {
    // A setting can decide several timers. Only its main one has a lane, unless another decides the result.
    const timer = timerWithKey(labTimers, findInputId(variant, name))
    if (timer && periods.some((period) => period.timer === timer.id)) ids.push(timer.id)
  }
  return ids
}

/**
 * Returns the lanes of all variants, with the origin of its value under the name of each timer. `run` simulates
 * `chooseFindingScenario(finding)`, and has `findingQuestionOf` as its question. `sections` has the report about each client or
 * broker in the file, and the first one contains the finding.
 */
export function findingLanesOf(
  finding: ReportedFinding,
  run: Run,
  groups: readonly LaneGroup[],
  sections: readonly SectionReport[],
): TimelineLanes {
  const secondVariant = groups.length > 1 ? 1 : undefined
  const timeline = timelineLanesOf(run, groups, { open: [0, secondVariant] })
  const withOrigin = (lane: Lane, variantIndex: number): Lane => {
    // A period with `shortenedBy` is shorter than its setting, so the origin of the setting would not explain its
    // length.
    if (!lane.timer || lane.timer.periods[0]?.shortenedBy) return lane
    const origin = describeOrigin(lane.timer, run.scenario, variantIndex, finding, sections)
    return origin ? { ...lane, about: origin } : lane
  }
  const groupsWithOrigins = timeline.groups.map((group, variantIndex) => ({
    ...group,
    lanes: group.lanes.map((lane) => withOrigin(lane, variantIndex)),
  }))
  return { ...timeline, groups: groupsWithOrigins }
}

/** Returns `line 6`, `default`, `new`, `corrected`, `adjusted` or `assumed`. Returns undefined if no setting of Kafka decides the timer. */
function describeOrigin(
  timer: Timer,
  scenario: Scenario,
  variantIndex: number,
  finding: ReportedFinding,
  sections: readonly SectionReport[],
): string | undefined {
  const inputId = timer.input
  // A timer has `absence` if this variant lacks it.
  if (inputId === undefined || timer.absence || !settingKeysIn(scenario).includes(inputId)) return undefined
  const variant = scenario.variants[variantIndex]
  if (variant.name === WITH_FIX && isChangedByFix(timer, variant, finding.fix)) return 'new'

  const component = componentOf(scenario.world.workload)
  const setting = settingOf(variant, inputId, component)
  const isLibrdkafka = usesLibrdkafka(variant)
  const keyInVariant = isLibrdkafka && setting ? setting.key : inputId
  const simulatedValue = variant.config[component]?.[keyInVariant]
  if (simulatedValue === undefined) return 'default'

  const givesSimulatedValue = ({ key, value }: SettingChange): boolean => {
    const number = isLibrdkafka ? Number.parseInt(value ?? '', 10) : Number(value)
    return findInputId(variant, key) === inputId && number === simulatedValue
  }
  const originInFile = findOriginInFile(sections, givesSimulatedValue)
  if (originInFile) return originInFile
  if (simulatedValue === setting?.default) return 'default'
  // The run has a value that neither the file nor a default gives.
  return isLibrdkafka ? 'adjusted' : 'assumed'
}

function isChangedByFix({ input, otherKeys = [] }: Timer, variant: Variant, fix: Fix | undefined): boolean {
  if (!fix) return false
  return fix.changes.some(({ key }) => {
    const changedId = findInputId(variant, key)
    return changedId !== undefined && (changedId === input || otherKeys.includes(changedId))
  })
}

/** Looks for a value in the lines of the file, then in the defaults of its framework, and then in the repairs of what Kafka rejects. */
function findOriginInFile(
  sections: readonly SectionReport[],
  givesValue: (setting: SettingChange) => boolean,
): string | undefined {
  const entries = sections.flatMap(({ section }) => section.entries)
  // A `hidden` entry has only a stand-in for its value.
  const entry = entries.find((candidate) => givesValue(candidate) && !candidate.hidden)
  if (entry) return `line ${entry.line}`

  const { section, verdict, findings } = sections[0]
  if (section.defaults.some(givesValue)) return 'default'

  const rejectedKeys = verdict.rejections.map(({ involved }) => involved[0])
  const rejections = findings.filter(({ keys }) => rejectedKeys.includes(keys[0]))
  return rejections.some(({ fix }) => fix?.changes.some(givesValue)) ? 'corrected' : undefined
}
