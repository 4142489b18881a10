// Builds the cluster of a variant.

import { sequenceOf } from '../../analysis/export/sequence/fromLanes.ts'
import { measureOf } from '../../analysis/results/measures.ts'
import type { Run } from '../../analysis/results/run.ts'
import { waitsIn } from '../../analysis/results/run.ts'
import type { LaneGroup } from '../../base/core/lanes/lane.ts'
import { ruleOf } from '../../base/core/trace/trace.ts'
import { basePresetOf } from '../../base/scenario/findPreset.ts'
import { labOf, partOf } from '../../base/scenario/labs.ts'
import type { ClusterHistory, ClusterTimer } from './cluster.ts'
import { counterAt } from './counters.ts'

/** `group` has the lanes of the variant. */
export function buildCluster(run: Run, variant: number, group: LaneGroup): ClusterHistory {
  const { model, scenario, traces } = run
  const trace = traces[variant]
  const { messages } = sequenceOf(model, trace, group)
  const { timersAt, ...cluster } = partOf(scenario.lab, 'clusterOf')({ scenario, variant, trace, group, messages })
  return {
    ...cluster,
    ...(timersAt && { timersAt: (at) => decidingFirst(run, variant, timersAt(at), at) }),
    countersAt: (at, ids) => ids.flatMap((id) => counterAt(run, variant, id, at) ?? []),
  }
}

const isOf = ({ name, key = name }: ClusterTimer, setting: string): boolean => key.includes(setting)

/** The timers that end the present part of a measured wait come first, then those of the preset's inputs. */
function decidingFirst(run: Run, variant: number, timers: readonly ClusterTimer[], at: number): ClusterTimer[] {
  const parts = waitsIn(run, variant).flatMap((wait) => wait.parts.filter(({ from, to }) => from <= at && at < to))
  const { row = -1 } = run.readings[variant][measureOf(run)] ?? {}
  const keys = [
    row < 0 ? undefined : ruleOf(run.traces[variant], row).setting,
    ...parts.flatMap(({ timer, rule }) => [timer?.key, rule.setting]),
    ...(basePresetOf(run.scenario)?.inputs ?? labOf(run.scenario).mainInputs).filter((id) => /[._]/.test(id)),
  ].filter((key) => key !== undefined)
  const unlisted = parts.flatMap(({ timer, row }): ClusterTimer[] =>
    timer && !timers.some((each) => isOf(each, timer.key))
      ? [{ ...timer, name: timer.key, row, owner: 'setting' }]
      : [],
  )
  const rankOf = (timer: ClusterTimer): number =>
    timer.isRoutine ? keys.length + 1 : [...keys, ''].findIndex((key) => isOf(timer, key))
  return [...unlisted.slice(0, 1), ...timers].sort((a, b) => rankOf(a) - rankOf(b))
}
