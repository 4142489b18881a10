import { code, type RichTextParts } from '../../../core/text/richText.ts'
import { sourcePresetOf } from '../../../scenario/findPreset.ts'
import type { LabModel } from '../../model.ts'
import { settingMarks } from '../advice/marks.ts'
import { isOverloaded } from './lag.ts'
import { describeProgress } from './reason.ts'
import type { VariantRun } from './variantRun.ts'
import { variantRun } from './variantRun.ts'

/** With more consumers than partitions, a fault can hit a consumer that reads nothing. */
function describeIdleConsumer({ world, gaps }: VariantRun): RichTextParts {
  const { consumers, partitions, faults } = world
  const fault = faults.find(
    ({ kind, consumer, at }) =>
      kind !== 'start' &&
      kind !== 'move coordinator' &&
      !gaps.some((gap) => gap.consumer === consumer && gap.from <= at && gap.to > at),
  )
  return fault && consumers.length > partitions
    ? [
        `The fault of consumer ${fault.consumer + 1} leaves no partition unread: there are more consumers than partitions.`,
      ]
    : []
}

/** The first value of the user's own that has no effect, or that the run uses although a broker would reject it. */
function describeDoubtfulSetting(...runs: VariantRun[]): RichTextParts {
  const [remark = []] = runs.flatMap(({ scenario, variant, world }) => {
    const presetVariants = sourcePresetOf(scenario)?.scenario.variants ?? []
    return settingMarks(scenario, variant).flatMap(({ key, text }) => {
      const value = scenario.variants[variant].config.group?.[key]
      const isOwn = value !== undefined && presetVariants.every(({ config }) => config.group?.[key] !== value)
      return isOwn && !world.rejectsSession ? [[code(`${key}=${value}`), `: ${text}`]] : []
    })
  })
  return remark
}

export const remarks: Required<LabModel>['remarks'] = ({ scenario, traces }, variants) => {
  const runs = variants.map(({ index }) => variantRun(traces[index], scenario, index))
  const stopped = runs.find(({ trace }) => trace.ended !== 'until')
  if (!stopped)
    return [
      runs.length === 1 && isOverloaded(runs[0].world)
        ? [`${describeProgress(runs[0]).replace('The group', 'It')}.`]
        : [],
      describeIdleConsumer(runs[0]),
      describeDoubtfulSetting(...runs),
    ].filter(({ length }) => length > 0)
  const { trace, world } = stopped
  const hasSmallBatches =
    trace.ended === 'steps' && world.config.maxPollRecords < world.partitions / world.consumers.length
  const what = trace.ended === 'steps' ? 'polls and requests' : 'events'
  return [
    [
      `The run has too many ${what}. Use a shorter run, fewer consumers or ${hasSmallBatches ? 'more records per poll' : 'fewer records'}.`,
    ],
  ]
}
