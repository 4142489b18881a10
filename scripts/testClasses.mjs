// Runs random cases through Kafka's own classes, and compares the simulation with them. See classes/README.md.

import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { casesOf, KINDS, RELEASE } from './classes/kinds.mjs'
import { compileRecorder, record, requireJdk } from './classes/recorder.mjs'
import { fail, fetchJars } from './kafkaJars.mjs'
import { run } from './run.mjs'
import { root } from './sources.mjs'

const USAGE = `Usage: npm run test:classes -- ${RELEASE} [--seed N] [--count N] [--out DIR]`
const CASES_PER_PROGRESS_LINE = 50

function readArguments() {
  try {
    return parseArgs({
      allowPositionals: true,
      options: {
        seed: { type: 'string', default: '1' },
        count: { type: 'string', default: '200' },
        out: { type: 'string', default: join(root, 'test-results', 'classes') },
      },
    })
  } catch (error) {
    return fail(`${/** @type {Error} */ (error).message}\n${USAGE}`)
  }
}

/** @type {(option: string, text: string, min: number) => number} */
const wholeNumber = (option, text, min) =>
  /^\d+$/.test(text) && Number(text) >= min
    ? Number(text)
    : fail(`${option} takes a whole number from ${min}, not '${text}'.`)

const { values, positionals } = readArguments()
if (positionals.length !== 1) fail(`Specify 1 release.\n${USAGE}`)
if (positionals[0] !== RELEASE)
  fail(
    `The recorder is written for Kafka ${RELEASE}, not '${positionals[0]}'. For a newer release, see scripts/classes/README.md.`,
  )
const seed = wholeNumber('--seed', values.seed, 0)
const count = wholeNumber('--count', values.count, 1)
const folder = resolve(process.env.INIT_CWD ?? '.', values.out)

requireJdk()
console.log(`Fetching Kafka ${RELEASE} and compiling the recorder ...`)
const jars = fetchJars(RELEASE)
const classPath = compileRecorder(jars, join(dirname(jars), 'recorder'))

/** @type {Map<string, string[]>} The ids of the cases without a recording, by reason. */
const unrecorded = new Map()
const files = []
mkdirSync(folder, { recursive: true })
for (const kind of KINDS) {
  const file = join(folder, `${kind.name}.jsonl`)
  files.push(file)
  writeFileSync(file, '')
  let done = 0
  for await (const { unrecordable, ...recording } of record(classPath, casesOf(kind, seed, count))) {
    if (unrecordable) unrecorded.set(unrecordable, [...(unrecorded.get(unrecordable) ?? []), recording.id])
    else appendFileSync(file, `${JSON.stringify(recording)}\n`)
    if (++done % CASES_PER_PROGRESS_LINE === 0 || done === count) console.log(`${kind.name}: ${done} of ${count} cases`)
  }
}

console.log(`${[...unrecorded.values()].flat().length} of ${KINDS.length * count} cases cannot be recorded.`)
for (const [reason, ids] of unrecorded) console.log(`  ${ids.length}, such as ${ids[0]}: ${reason}`)
console.log(`Comparing the simulation with the recordings in ${folder} ...`)
process.env.TIMEOUT_LAB_PROGRESS ??= 'off'
await run('src/entry/cli/main.ts', '.cli', ['replay', ...files])
