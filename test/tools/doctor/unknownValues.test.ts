// A placeholder hides a value. The check must not quote the default in its place.

import { expect, test } from 'vitest'
import { hasKey } from '../../../src/analysis/configFiles/keys.ts'
import { readInput } from '../../../src/analysis/configFiles/read.ts'
import { definitionOf } from '../../../src/base/kafka/librdkafka/definitions.ts'
import { fullReport } from '../../../src/tools/doctor/buildReport.ts'
import { runDirectly } from '../../support/doctor.ts'
import { sampledInputs, sampledRuns } from '../../support/sample.ts'
import { generatedCases, generatedLibrdkafkaCases, writtenCases } from './findingCases.ts'

/** The component's own keys that the findings quote with a value. */
async function quotedKeys(lines: string[], read: object): Promise<string[]> {
  const { sections } = await fullReport(readInput(lines.join('\n'), read), {}, runDirectly)
  const said = JSON.stringify(sections.flatMap(({ findings }) => findings.map(({ sentence }) => sentence)))
  return [...new Set(said.match(/[a-z][a-z.]+(?==\w)/g))].filter(
    (key) => hasKey(read.component, key) || (read.library && definitionOf(key)),
  )
}

const java = [...sampledInputs(writtenCases), ...generatedCases(sampledRuns(6))]
const librdkafka = [['producer', 'retries=0'], ...generatedLibrdkafkaCases(sampledRuns(6))]

test.for([
  ...java.map(([component, kafka, given]) => [given, { component, kafka }]),
  ...librdkafka.map(([component, given]) => [given, { component, library: 'librdkafka' }]),
])('the findings on %s quote no value that a placeholder hides: %j', async ([given, read]) => {
  const lines = given.split(' ')
  const keys = await quotedKeys(lines, read)
  expect(keys).not.toEqual([])
  for (const key of keys) {
    const others = lines.filter((line) => !line.startsWith(`${key}=`))
    expect.soft(await quotedKeys([...others, `${key}=\${VALUE}`], read)).not.toContain(key)
  }
})
