import mermaid from 'mermaid'
import { expect, test } from 'vitest'
import { sweepToMarkdown } from '../../../src/analysis/sweep/markdown.ts'
import { FETCH, quorum, swept } from './scenarios.ts'

test('Mermaid accepts the chart of each requirement', async () => {
  const sweep = swept(quorum({ faults: [] }), [`${FETCH}=500..900`], ['elections=0', 'leaderless<=1s'])
  const charts = [...sweepToMarkdown(sweep, { date: '', urlOf: () => undefined }).matchAll(/```mermaid\n(.*?)```/gs)]
  expect(charts).toHaveLength(2)
  for (const [, chart] of charts) expect(await mermaid.parse(chart)).toMatchObject({ diagramType: 'xychart' })
})
