import fc from 'fast-check'
import { expect, test } from 'vitest'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { barsOf } from '../../../src/tools/doctor/bars.ts'
import { fullReport } from '../../../src/tools/doctor/buildReport.ts'
import { conflictsIn } from '../../../src/tools/doctor/conflicts.ts'
import { checkFiles } from '../../support/checkFiles.ts'
import { configOf, runDirectly } from '../../support/doctor.ts'
import { sampledRuns } from '../../support/sample.ts'

const keysIn = (bars) => bars.flatMap(({ key, inside }) => [...(key?.endsWith('.ms') ? [key] : []), ...keysIn(inside)])
const findingsOf = ({ sections }) =>
  sections.flatMap(({ findings }) => findings).filter(({ severity }) => severity !== 'fine')

test.each(['producer', 'consumer', 'admin', 'broker'])(
  'each conflict that the bars of a %s show is a finding',
  (component) => {
    const keys = keysIn(barsOf(configOf(component, '4.4', {})).flatMap(({ bars }) => bars))
    const settings = fc.dictionary(fc.constantFrom(...keys), fc.constantFrom(300, 4000, 40_000, 400_000), {
      minKeys: 1,
      maxKeys: 2,
    })
    const conflictsOf = (given) => conflictsIn(barsOf(configOf(component, '4.4', given)))
    return fc.assert(
      fc.asyncProperty(
        settings.filter((given) => conflictsOf(given).length > 0),
        async (given) => {
          const text = Object.entries(given)
            .map((pair) => pair.join('='))
            .join('\n')
          const options = { component, kafka: '4.4' }
          const report = await fullReport(readInput(text, options), options, runDirectly)
          const reported = findingsOf(report).flatMap((each) => each.keys)
          expect(conflictsOf(given).filter((each) => !each.keys.some((key) => reported.includes(key)))).toEqual([])
        },
      ),
      { numRuns: sampledRuns(10) },
    )
  },
)

test('SARIF doubles the braces of a message', async () => {
  const { stdout } = await checkFiles(
    { 'application.properties': `spring.kafka.producer.acks=\${ACKS:0}` },
    '--format',
    'sarif',
  )
  expect(stdout).toContain('{{ACKS:')
})
