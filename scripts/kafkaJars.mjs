// Fetches the jars of a Kafka release with Maven, for the scripts that need real Kafka.

import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from './sources.mjs'

/** @type {(name: string, ...content: unknown[]) => string} */
export const tag = (name, ...content) => `<${name}>${content.join('')}</${name}>`
/** @type {(group: string, id: string) => string} */
export const artifact = (group, id) => tag('groupId', group) + tag('artifactId', id)
/** @type {(id: string, content: string) => string} */
export const pom = (id, content) =>
  tag(
    'project',
    tag('modelVersion', '4.0.0'),
    artifact('jars', id),
    tag('version', 1),
    tag('packaging', 'pom'),
    content,
  )

/** @type {(message: string) => never} */
export function fail(message) {
  console.error(message)
  process.exit(2)
}

/**
 * Returns the folder with the jars, which stays for the next call. Exits with 2 if they cannot be fetched.
 * @type {(release: string | undefined) => string}
 */
export function fetchJars(release = '') {
  if (!/^\d+\.\d+\.\d+$/.test(release))
    fail(`Specify a release with its patch number, such as 4.4.0, not '${release}'.`)
  const cwd = join(root, 'node_modules', '.cache', 'kafka', release)
  const libs = join(cwd, 'libs')
  if (existsSync(libs)) return libs
  mkdirSync(cwd, { recursive: true })
  const kafka = tag('dependency', artifact('org.apache.kafka', 'kafka_2.13'), tag('version', release))
  // The broker of Kafka 3 loads classes of Log4j 1, but does not declare it.
  const logging = tag('dependency', artifact('ch.qos.reload4j', 'reload4j'), tag('version', '1.2.25'))
  writeFileSync(join(cwd, 'pom.xml'), pom('kafka', tag('dependencies', kafka, release.startsWith('3.') ? logging : '')))
  const { status, error } = spawnSync(
    'mvn',
    ['-q', '-B', 'dependency:copy-dependencies', '-DoutputDirectory=partial'],
    { cwd, stdio: 'inherit' },
  )
  if (status !== 0) fail(error ? 'This needs Maven, but PATH has no mvn.' : `Maven could not fetch Kafka ${release}.`)
  renameSync(join(cwd, 'partial'), libs)
  return libs
}
