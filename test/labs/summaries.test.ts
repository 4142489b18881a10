// The page knows these files before it loads a lab. `npx vitest run test/labs/summaries -u` writes them.

import { expect, test } from 'vitest'
import { labSummaryOf } from '../../src/base/scenario/labs.ts'
import { labFolders } from '../../src/labs/index.ts'
import { labs } from '../support/labs.ts'

test.for(labs)('the summary of $name is current', (lab) =>
  expect(`${JSON.stringify(labSummaryOf(lab))}\n`).toMatchFileSnapshot(
    `../../src/labs/${labFolders[lab.name]}/summary.json`,
  ),
)

test('labs agree on the switches that they share, so a text does not depend on which are loaded', () => {
  for (const [a, b] of labs.flatMap((lab) => labs.map((other) => [lab, other]))) {
    const shared = (lab, other, part) =>
      Object.entries(lab[part]).flatMap(([name, { label, values }]) =>
        name in other[part] ? [[name, label, values]] : [],
      )
    expect(shared(a, b, 'switches')).toEqual(shared(b, a, 'switches'))
  }
})
