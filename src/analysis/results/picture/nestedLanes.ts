// The lanes of a nested picture: the chosen timers in the order of their outline, each with its key.
//
// The usual lane of a timer has only the periods that decide the result. Here it has all that run during the measured
// wait. For example, a record waits from 5 s to 125 s for a broker that is offline. The request timeout then has
// the period of the record and that of the next metadata request, and the kernel has each attempt to connect.

import type { Lane } from '../../../base/core/lanes/lane.ts'
import type { Range } from '../../../base/core/range.ts'
import { capitalize } from '../../../base/core/text/grammar.ts'
import { inOutlineOrder } from '../../../base/core/timerOutline.ts'
import { periodKnownAt, type Timer, type TimerPeriod } from '../../../base/core/timers.ts'
import { withoutPrefix } from '../../../base/kafka/settings/consumerKeys.ts'
import { settingKeysIn } from '../../../base/kafka/settings/form.ts'
import { documentedKeyOf } from '../../../base/kafka/settings/librdkafkaKeys.ts'
import { keyFor } from '../../../base/kafka/vocabulary.ts'
import { inputOf } from '../../../base/scenario/inputs/inputs.ts'
import { raisedValueOf } from '../../../base/scenario/inputs/raisedValue.ts'
import { settingInput } from '../../../base/scenario/inputs/settings.ts'
import type { PictureQuestion } from '../../../base/scenario/pictureQuestion.ts'
import type { Run } from '../run.ts'
import { checkLaneOf, checksIn } from './checkLanes.ts'
import { failedNodeOf } from './failedNode.ts'
import { nestedCaptionsOf } from './nestedCaptions.ts'
import { ordinaryPeriodOf, playsPart } from './ordinaryPeriod.ts'
import { withOutlineMarks } from './outlineLanes.ts'
import { periodsSoFar } from './periodsSoFar.ts'
import { resultMarksOf } from './resultMarks.ts'
import { hasExpired, isUsed, type ShownTimer, shownTimersOf, withThoseBetween } from './shownPeriods.ts'
import { timerLaneOf } from './timerLane.ts'

/** The measured wait in ms. `isLimited` says that an overall timeout ends it, such as the delivery timeout. */
type Wait = Range & { readonly isLimited: boolean }

/** `periods` are those of the variant. The lanes have nothing from after `at` ms. */
export function nestedLanesOf(
  run: Run,
  variant: number,
  periods: readonly TimerPeriod[],
  { measure, timers: ids }: PictureQuestion,
  at: number,
): Lane[] {
  const declared = run.model.timers?.(run.scenario, variant) ?? []
  const timers = inOutlineOrder(declared).flatMap(({ id }) => (ids.includes(id) ? id : []))
  const { form, marks, isLimited = false } = resultMarksOf(run, variant, measure)
  const wait =
    form === 'wait' && marks.length > 0 ? { from: marks[0].from, to: marks[marks.length - 1].to, isLimited } : undefined
  // A record that fails while its call is blocked starts no other timer.
  const isRejected = periods.some(({ timer, error }) => error && declared.find(({ id }) => id === timer)?.withoutWait)
  const hasKernel = declared.some(({ id, owner }) => owner === 'kernel' && ids.includes(id))
  const start = Math.max(run.scenario.world.faults.at(0)?.at ?? 0, wait?.from ?? 0)
  const failedNodes = new Map(declared.map((timer) => [timer.id, failedNodeOf(run, variant, timer)]))
  const followed = periods.filter(({ timer, node }) => (failedNodes.get(timer)?.name ?? node) === node)
  const lanes = shownTimersOf(run, variant, followed, { measure, timers }).map((usual): Lane => {
    const { timer } = usual
    const { name = timer.group, killedAt = Infinity } = failedNodes.get(timer.id) ?? {}
    const siblings = declared.filter(({ id, group }) => group === timer.group && ids.includes(id))
    const group = siblings.every(({ id }) => failedNodes.get(id)) ? name : timer.group
    const isKilled = killedAt < at
    const { key, value } = settingOf(run, variant, timer)
    const ofWait = isKilled
      ? usual.all.filter(({ armedAt }) => armedAt <= killedAt).slice(-1)
      : periodsToDraw(usual, start, wait)
    const isAtOnce =
      wait !== undefined && !isRejected && ofWait.length === 0 && value !== undefined && passesAtOnce(timer, value)
    const chosen = isAtOnce
      ? [periodAtOnce(timer, wait.from, value)]
      : hasKernel
        ? withoutLosses(timer, ofWait)
        : ofWait
    // If no period has begun by `at`, the lane draws what the usual lane does in that case.
    const known = chosen.flatMap((period) => periodKnownAt(period, at) ?? [])
    const drawn = known.length > 0 ? known : periodsSoFar({ periods: chosen }, usual.all, at).periods
    // The usual lane's failure belongs to its first period, so it applies only if this lane starts with that too.
    const failure = at === Infinity && ofWait[0] === usual.periods[0] ? usual.failure : undefined
    const shown = { timer, all: usual.all, variantPeriods: periods, periods: drawn, failure }
    const isOvertaken =
      timer.owner === 'kernel' && drawn.at(0)?.stoppedBy === 'other timeout' && !drawn.some(hasExpired)
    const checkLane = checkLaneOf(timer, checksIn(run, variant, timer)?.periods ?? [], at)
    const lane = checkLane ?? timerLaneOf(run, variant, usual, new Set(isOvertaken ? [] : drawn), at, shown)
    const { captions, periodCaptions } = nestedCaptionsOf(shown, {
      run,
      variant,
      declared,
      periods,
      value,
      isAtOnce,
      isKilled,
      at,
    })
    return {
      ...lane,
      name: timer.title ?? timer.name,
      about: [timer.count?.key ?? [], key ?? []].flat().join(', ') || timer.formula || 'no setting',
      captions: checkLane?.captions ?? captions,
      hasKey: true,
      ...(lane.timer && {
        timer: { ...lane.timer, group: capitalize(group), periodCaptions, race: timer.racesWith && lane.timer.race },
      }),
    }
  })
  return withOutlineMarks(lanes)
}

/** The key that a user sets for a timer, and the timer's length in ms if that is the value of the key. */
function settingOf({ scenario }: Run, variant: number, timer: Timer): { key?: string | undefined; value?: number } {
  const { input: id, otherKeys, owner, formula, absence } = timer
  if (id === undefined || absence) {
    const name = id ?? otherKeys?.[0]
    return { key: name && keyFor(scenario.variants[variant], name) }
  }
  const input = settingKeysIn(scenario).includes(id) ? settingInput(scenario, id) : inputOf(scenario, id)
  const value = input && (raisedValueOf(scenario, variant, input)?.value ?? input.get(scenario, variant))
  const key = documentedKeyOf(withoutPrefix(input?.keyIn?.(scenario, variant) ?? id))
  return typeof value === 'number' && owner === 'setting' && !formula ? { key, value } : { key }
}

/** The lanes of the kernel have the lost packets, so the others need not repeat them. */
const withoutLosses = ({ owner }: Timer, periods: readonly TimerPeriod[]): readonly TimerPeriod[] =>
  owner === 'kernel' ? periods : periods.map((period) => ({ ...period, losses: undefined }))

/** Whether a timer can take no time. An interval, such as linger, does so only if its length is 0. */
const passesAtOnce = ({ withoutWait, isInterval }: Timer, value: number): boolean =>
  withoutWait !== undefined && (!isInterval || value === 0)

/** A run does not list the periods that take no time, because each healthy record would have some. */
const periodAtOnce = ({ id, runBy }: Timer, at: number, length: number): TimerPeriod => ({
  timer: id,
  node: runBy,
  waitsFor: 'nothing',
  armedAt: at,
  deadline: at + length,
  endedAt: at,
  end: 'stopped',
  armedRow: -1,
  endRow: -1,
})

/** `start` is the time in ms at which the fault begins to matter. */
function periodsToDraw(usual: ShownTimer, start: number, wait: Wait | undefined): TimerPeriod[] {
  const { timer, failure } = usual
  const periods = wait ? periodsDuring(usual, wait) : usual.periods.concat(usual.next ?? [])
  if (periods.length === 0 || (failure && periods[0] === usual.periods[0]) || timer.count) return periods
  if (!periods.some((period) => playsPart(period, wait)))
    return [ordinaryPeriodOf(usual, start, wait) ?? periods].flat()
  // Such a lane has 1 caption, which says what ends its first period.
  return timer.isPerNode && !periods.some(hasExpired) ? periods.slice(0, 1) : periods
}

/** The periods of the usual lane, and the others on their node that do not overlap them. */
function periodsDuring({ timer, all, periods, next }: ShownTimer, wait: Wait): TimerPeriod[] {
  const usual = periods.concat(next ?? [])
  // A timer that runs all the time, or on several nodes, has ticks for its other periods.
  if (timer.isPerNode || timer.sends || all.some(({ end }) => end === 'reset')) {
    const touches = ({ armedAt, endedAt }: TimerPeriod): boolean => armedAt <= wait.to && endedAt >= wait.from
    return usual.some((period) => touches(period) || hasExpired(period)) ? usual : [all.find(touches) ?? usual].flat()
  }
  const belongs = ({ armedAt, endedAt, purpose }: TimerPeriod): boolean =>
    armedAt < wait.to && endedAt > wait.from && (!timer.count || purpose !== undefined)
  const [during, kept] = [all.filter(belongs), usual.filter(belongs)]
  const node = (kept.at(0) ?? during.at(0))?.node
  const endsWait = ({ stoppedBy, endedAt }: TimerPeriod): boolean => stoppedBy === 'response' && endedAt === wait.to
  const isWorthDrawing = (period: TimerPeriod): boolean =>
    isUsed(period) || Boolean(period.losses?.length) || (during.some(hasExpired) && endsWait(period))
  const first = kept.filter(isWorthDrawing)
  // The usual lane can have a shortened copy of a period.
  const others = during.filter(
    (period) =>
      period.node === node && isWorthDrawing(period) && first.every(({ armedAt }) => armedAt !== period.armedAt),
  )
  const chosen = [withThoseBetween(first, others), kept].find((some) => some.length > 0) ?? during.slice(0, 1)
  return chosen.map((period) =>
    wait.isLimited && period.endedAt > wait.to ? (periodKnownAt(period, wait.to) ?? period) : period,
  )
}
