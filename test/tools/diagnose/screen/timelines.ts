// Generated timelines of logs.

import fc from 'fast-check'

const entry = fc.record({
  kind: fc.constantFrom('timers', 'marks', 'bands'),
  position: fc.nat(10_000),
  length: fc.constantFrom(20, 1000, 5000, 30_004, 120_001, 300_000),
})
const lane = fc.record({
  caption: fc.constantFrom(
    '',
    '41 lines',
    '120 s, 14 records fail',
    '30 s to 131.1 s, no response from node 2147483645, 1,200 lines',
  ),
  entries: fc.array(entry, { minLength: 1, maxLength: 7 }),
})

export const timelines = fc
  .record({
    start: fc.nat(86_400_000),
    span: fc.constantFrom(0, 900, 180_000, 3_600_000, 30_000_000, 172_800_000),
    lanes: fc.array(lane, { minLength: 1, maxLength: 8 }),
  })
  .map(({ start, span, lanes: drafts }) => {
    let line = 0
    const times = []
    const lanes = drafts.map(({ caption, entries }, index) => {
      const [first, parts] = [line + 1, { timers: [], marks: [], bands: [] }]
      for (const { kind, position, length } of entries) {
        const to = start + Math.round((span * position) / 10_000)
        const from = kind === 'marks' ? to : to - length
        times.push(from, to)
        parts[kind].push(kind === 'marks' ? { line: ++line, at: to } : { line: ++line, from, to, count: 30 })
      }
      return {
        id: `lane ${index}`,
        name: `Lane ${index}`,
        lines: { first, last: line },
        count: entries.length,
        caption,
        ...parts,
      }
    })
    return { from: Math.min(...times), to: Math.max(...times), lanes, omitted: 0 }
  })
