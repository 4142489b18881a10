import { Readable } from 'node:stream'
import { readScenario } from '../../../../src/entry/cli/readScenario.ts'

/** The scenario of a file with this content. */
export async function scenarioIn(content) {
  const terminal = { stdin: () => Readable.from([Buffer.from(JSON.stringify(content))]), isInteractive: () => false }
  return (await readScenario('-', terminal)).scenario
}
