// Generates src/base/kafka/verdicts/recordedNames.ts from the jars of every recorded release. Needs Java 17 and Maven.
//   node scripts/names.mjs

import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { gunzipSync } from 'node:zlib'
import { artifact, pom, tag } from './kafkaJars.mjs'

const pathOf = (relative) => fileURLToPath(new URL(relative, import.meta.url))
const { releases, present, components } = JSON.parse(
  gunzipSync(readFileSync(pathOf('../test/golden/settings.json.gz'))),
)

const isBefore = (a, b) => releases.indexOf(a) < releases.indexOf(b)
const has = (release, component) =>
  component === 'topic' || !(isBefore(release, present[component][0]) || isBefore(present[component][1], release))

/** Maven Central lacks the first 3 groups. No configuration class needs the others. */
const excluded = `com.sun.jmx com.sun.jdmk javax.jms io.netty com.github.luben org.xerial.snappy
com.fasterxml.jackson.module com.fasterxml.jackson.dataformat com.fasterxml.jackson.datatype`.split(/\s/)

function findScalaVersion(release) {
  if (isBefore(release, '0.9.0.0')) return '2.10'
  return isBefore(release, '2.4.0') ? '2.11' : '2.13'
}

function dependencyOn(release) {
  const scala = findScalaVersion(release)
  // 3.8.0 reads the compression levels from zstd-jni.
  const groups = excluded.filter((group) => group !== 'com.github.luben' || release !== '3.8.0')
  const exclusions = tag('exclusions', ...groups.map((group) => tag('exclusion', artifact(group, '*'))))
  return tag('dependency', artifact('org.apache.kafka', `kafka_${scala}`), tag('version', release), exclusions)
}

/** Rows of release, component and names. */
function readJars() {
  const cwd = mkdtempSync(join(tmpdir(), 'kafka-names-'))
  for (const release of releases) {
    mkdirSync(join(cwd, release))
    writeFileSync(join(cwd, release, 'pom.xml'), pom(release, tag('dependencies', dependencyOn(release))))
  }
  writeFileSync(join(cwd, 'pom.xml'), pom('all', tag('modules', ...releases.map((release) => tag('module', release)))))
  execFileSync('mvn', ['-q', '-T4', 'dependency:build-classpath', '-Dmdep.outputFile=classpath.txt'], {
    cwd,
    stdio: 'inherit',
  })
  const asked = releases.map((release) =>
    [release, ...Object.keys(components).filter((each) => has(release, each))].join(),
  )
  const output = execFileSync('java', [pathOf('SettingNames.java'), ...asked], {
    cwd,
    stdio: 'pipe',
    maxBuffer: 2 ** 24,
  })
  rmSync(cwd, { recursive: true })
  return String(output)
    .trim()
    .split('\n')
    .map((line) => line.trim().split(' '))
}

/** Groups the names without a recorded definition by the unbroken range of releases that have them. */
function rangesOf(component, rows) {
  const own = rows.filter((row) => row[1] === component).map(([release, , ...names]) => ({ release, names }))
  const ranges = new Map()
  for (const [at, { release, names }] of own.entries()) {
    if (names.length === 0) throw new Error(`The ${component} of ${release} has no settings.`)
    for (const name of names) {
      if (name in components[component] || own[at - 1]?.names.includes(name)) continue
      const last = own.find((_, index) => index >= at && !own[index + 1]?.names.includes(name))
      const range = `'${release}', '${last.release}'`
      ranges.set(range, [...(ranges.get(range) ?? []), name])
    }
  }
  return [...ranges].map(([range, names]) => `    [${range}, '${names.sort().join(' ')}'],`)
}

const rows = readJars()
const text = `// The names of the settings that recorded.ts lacks, from Kafka's own classes. Made by scripts/names.mjs. Do not edit.

import type { ConfigComponent } from './types.ts'

type Range = readonly [from: string, to: string, names: string]

// biome-ignore format: a range of releases is one line.
export const recordedNames: { readonly [component in ConfigComponent]: readonly Range[] } = {
${Object.keys(components)
  .flatMap((component) => [`  '${component}': [`, ...rangesOf(component, rows), '  ],'])
  .join('\n')}
}
`
writeFileSync(pathOf('../src/base/kafka/verdicts/recordedNames.ts'), text)
