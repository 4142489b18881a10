// Records what Spring, Quarkus and Micronaut load from the files of test/tools/review/frameworkFiles.test.ts. It needs Maven and a JDK.

import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../sources.mjs'

const classPathFile = join(root, 'node_modules', '.cache', 'frameworks.txt')
const folder = join(root, 'test', 'tools', 'review', 'frameworkFiles')

/** @type {(program: string, ...args: string[]) => unknown} */
const run = (program, ...args) =>
  execFileSync(program, args, { cwd: join(root, 'scripts', 'frameworks'), stdio: 'inherit' })

run('mvn', '-q', '-B', 'dependency:build-classpath', `-Dmdep.outputFile=${classPathFile}`)
run(
  'java',
  '-cp',
  readFileSync(classPathFile, 'utf8'),
  'LoadFiles.java',
  join(folder, 'inputs.txt'),
  join(folder, 'loaded.jsonl'),
)
