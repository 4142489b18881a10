import type { SettingMark } from '../../analysis/results/labModel.ts'

/** Returns the mark of a min.insync.replicas above the number of replicas. Kafka caps it since 3.7 (Partition.effectiveMinIsr). */
export function markCappedMinIsr(replicas: number): SettingMark {
  const text = `The leader caps min.insync.replicas at ${replicas}, which is the number of replicas.`
  return { key: 'min.insync.replicas', label: 'capped', text, isOverruled: true }
}
