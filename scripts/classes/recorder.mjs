// Compiles and runs the recorder in java/. Each function exits with 2 if it fails.

import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { delimiter, join } from 'node:path'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'
import { fail } from '../kafkaJars.mjs'
import { root } from '../sources.mjs'

/** @import { Case } from './kinds.mjs' */

const MIN_JDK = 17
const SOURCES = join(root, 'scripts', 'classes', 'java')
/** The recorder seeds the JDK's own random numbers, which are private. */
const OPENS = ['java.lang', 'java.util'].map((name) => `--add-opens=java.base/${name}=ALL-UNNAMED`)
/** The runs are too short for the optimizing compiler to help. */
const QUICK_START = '-XX:TieredStopAtLevel=1'

export function requireJdk() {
  for (const program of ['javac', 'java']) {
    const { error, stdout } = spawnSync(program, ['--version'], { encoding: 'utf8' })
    const needs = `This needs JDK ${MIN_JDK} or later`
    if (error) fail(`${needs}, but PATH has no ${program}.`)
    if (Number(/\d+/.exec(stdout) ?? 0) < MIN_JDK) fail(`${needs}, but the ${program} in PATH is older.`)
  }
}

/**
 * Compiles into a folder, and returns the class path.
 * @type {(jars: string, folder: string) => string}
 */
export function compileRecorder(jars, folder) {
  const libraries = join(jars, '*')
  const args = [`-J${QUICK_START}`, '-proc:none', '-cp', libraries, '-sourcepath', SOURCES, '-d', folder]
  const { status } = spawnSync('javac', [...args, join(SOURCES, 'Main.java')], { stdio: 'inherit' })
  if (status !== 0) fail('The recorder does not compile with these jars. See scripts/classes/README.md.')
  return folder + delimiter + libraries
}

/**
 * Runs cases of one layer. Yields each with its draws, events and end, or with the reason why it is `unrecordable`.
 * @type {(classPath: string, cases: Case[]) => AsyncGenerator<Case & { unrecordable?: string }>}
 */
export async function* record(classPath, cases) {
  const java = spawn('java', [QUICK_START, ...OPENS, '-cp', classPath, 'Main', cases[0].layer])
  const ended = Promise.all([text(java.stderr), once(java, 'close')])
  // A recorder that fails closes its input. The missing results report that below.
  java.stdin.on('error', () => {})
  java.stdin.end(cases.map(({ input }) => JSON.stringify(input)).join('\n'))
  let done = 0
  for await (const line of createInterface({ input: java.stdout })) {
    const { start, ...result } = JSON.parse(line)
    const { input, ...labels } = cases[done++]
    yield { ...labels, input: { ...input, start }, ...result }
  }
  const [errors] = await ended
  if (done < cases.length) fail(`${errors}The recorder failed in the case ${cases[done].id}.`)
}
