// The first sentence of a section's report.

import { formatList } from '../core/text/grammar.ts'
import type { ConfigComponent, GivenConfig } from '../kafka/verdicts/types.ts'
import type { Report, SectionReport } from './report.ts'

/** For use in a sentence. */
export const componentNames: { readonly [component in ConfigComponent]: string } = {
  producer: 'producer',
  consumer: 'consumer',
  admin: 'admin client',
  broker: 'broker',
  topic: 'topic',
  'old-producer': 'Scala producer',
  'old-consumer': 'Scala consumer',
}

/** Without a period. It counts the findings only if the report is complete. */
export function headlineOf(
  { component, kafka, given }: GivenConfig,
  { verdict, findings, upgrade }: Pick<SectionReport, 'verdict' | 'findings' | 'upgrade'>,
  { to, complete }: Pick<Report, 'to' | 'complete'>,
): string {
  const name = given['process.roles']?.trim() === 'controller' ? 'controller' : componentNames[component]
  if (verdict.verdict === 'rejected') return `Kafka ${kafka} rejects this ${name} configuration`
  const accepts = `Kafka ${kafka} accepts this ${name} configuration`
  if (verdict.later) return `${accepts}, but fails later`
  if (findings.some(({ severity }) => severity === 'broken')) return `${accepts}, but it does not work`
  if (upgrade.some(({ severity }) => severity === 'broken')) return `${accepts}, but it does not work in Kafka ${to}`
  if (!complete) return accepts
  const counts = ['risky', 'notable']
    .map((word) => ({ word, count: findings.filter(({ severity }) => severity === word).length }))
    .filter(({ count }) => count > 0)
  if (counts.length === 0) return `${accepts}, and the checks find no problem`
  const list = formatList(counts.map(({ word, count }) => `${count} ${word}`))
  return `${accepts}, with ${list} ${counts.at(-1)?.count === 1 ? 'finding' : 'findings'}`
}
