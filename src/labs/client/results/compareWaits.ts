// Classifies the waits of a run, and finds where those of two runs differ.

import { maximumKeyOf } from '../explain/settingValue.ts'
import type { RunAnalysis } from './analysis.ts'
import { noWait, type WaitTotals } from './waits.ts'

export const isSameDecider = (a: WaitTotals, b: WaitTotals): boolean => a.owner === b.owner && a.setting === b.setting

export const isNetwork = ({ owner }: WaitTotals): boolean => owner === 'world'

/** Whether no timer is running that could end the wait. */
export const isEndless = ({ owner }: WaitTotals): boolean => owner === 'client'

/** Whether most of the time passed between a timeout's deadline and its detection. */
export const isLate = ({ late, total }: WaitTotals): boolean => late > total / 2

/** Whether most of the time belongs to an unfinished wait, and no attempt was ended. */
export const isUnfinished = ({ open, ended, total }: WaitTotals): boolean => ended === 0 && open > total / 2

/** Whether the client waited for the kernel to retransmit a SYN. */
export const isNextSyn = ({ owner, setting }: WaitTotals): boolean =>
  owner === 'kernel' && (setting === undefined || setting === 'tcp_syn_linear_timeouts')

export type WaitPair = readonly [WaitTotals, WaitTotals]

/** The pair of waits whose totals differ most, or undefined if none differ. */
export function largestDifference(a: readonly WaitTotals[], b: readonly WaitTotals[]): WaitPair | undefined {
  const find = (waits: readonly WaitTotals[], like: WaitTotals): WaitTotals =>
    waits.find((each) => isSameDecider(each, like)) ?? { ...noWait, owner: like.owner, setting: like.setting }
  const distance = ([x, y]: WaitPair): number => Math.abs(x.total - y.total)
  return [...a, ...b]
    .map((wait): WaitPair => [find(a, wait), find(b, wait)])
    .sort((x, y) => distance(y) - distance(x))
    .find((pair) => distance(pair) > 0)
}

/** The setting of a pair of waits that has different values in the two variants, if there is one. */
export function differingSetting(
  a: RunAnalysis,
  b: RunAnalysis,
  [inA, inB]: WaitPair,
): { readonly key: string; readonly values: readonly string[] } | undefined {
  const { setting } = inA
  if (setting === undefined) return undefined
  const limits = setting === 'tcp_syn_retries' ? ['tcp_rto_max_ms', 'tcp_syn_linear_timeouts'] : [maximumKeyOf(setting)]
  for (const key of [setting, ...(inA.longest === inB.longest ? [] : limits)]) {
    const [x, y] = [a.setting(key), b.setting(key)]
    const found = x ?? y
    // Another key, such as TCP_USER_TIMEOUT, can override this one in only one variant.
    if (x && y && x.key !== y.key) return undefined
    // A larger value does not explain a shorter wait.
    if ((Number(x?.value) - Number(y?.value)) * (inA.longest - inB.longest) < 0) continue
    if (found && x?.value !== y?.value) return { key: found.key, values: [x?.value ?? 'none', y?.value ?? 'none'] }
  }
  return undefined
}
