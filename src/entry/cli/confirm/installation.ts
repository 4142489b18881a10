// Finds Kafka's jars and Java, and starts Java with them.

import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync, statSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { text } from 'node:stream/consumers'
import { compareVersions } from '../../../base/kafka/versions.ts'
import { InputError } from '../command.ts'
import Main from './java/Main.java?raw'
import Member from './java/Member.java?raw'
import StaticLoggerBinder from './java/StaticLoggerBinder.java?raw'
import Writer from './java/Writer.java?raw'
import type { Child, Workspace } from './workspace.ts'

export type Jars = { readonly folder: string; readonly release: string }

const ALLOWED = 'Use an unpacked Kafka 3.7 or later, or a folder with its jars.'

/** Throws an InputError unless `home` or its `libs` has 1 release that can run. */
export function findJars(home: string): Jars {
  const wrong = (why: string): InputError => new InputError(`--kafka-home '${home}' ${why}. ${ALLOWED}`)
  const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory()
  if (!isFolder(home)) throw wrong('is not a folder')
  const folder = resolve(home, isFolder(join(home, 'libs')) ? 'libs' : '')
  if (folder.includes(':')) throw wrong('has a colon in its path, which Java takes for a separator')
  const [release, other] = readdirSync(folder).flatMap(
    (name) => /^kafka_2\.1\d-(\d+\.\d+\.\d+)(-SNAPSHOT)?\.jar$/.exec(name)?.[1] ?? [],
  )
  if (!release) throw wrong('has no kafka_2.13-VERSION.jar')
  if (other) throw wrong(`has both Kafka ${release} and ${other}`)
  if (compareVersions(release, '3.7') < 0) throw wrong(`has Kafka ${release}`)
  return { folder, release }
}

/** The program of JAVA_HOME, or else of PATH. Throws an InputError unless it can compile the driver. */
export function findJava({ JAVA_HOME } = process.env): string {
  if (process.platform === 'win32') throw new InputError('A real run needs the signals of Linux or macOS. Use WSL.')
  const program = JAVA_HOME ? resolve(JAVA_HOME, 'bin', 'java') : 'java'
  const { stdout, error } = spawnSync(program, ['-XX:-UsePerfData', '--list-modules'], {
    encoding: 'utf8',
    timeout: 60_000,
  })
  if (!error && Number(/^jdk\.compiler@(\d+)/m.exec(stdout)?.[1]) >= 17) return program
  const where = JAVA_HOME ? `JAVA_HOME (${JAVA_HOME})` : 'PATH'
  throw new InputError(
    `A real run needs a JDK of Java 17 or later, but ${where} has ${error ? 'no Java' : 'an older Java, or one without a compiler'}.`,
  )
}

/** With these, 4 servers start on 2 cores, and write nothing outside their folder. */
const JVM_OPTIONS =
  '-Xms128m -Xmx384m -XX:MetaspaceSize=128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Djava.io.tmpdir=. -Djava.net.preferIPv4Stack=true'.split(
    ' ',
  )

export class Java {
  private readonly classPath: string

  constructor(
    readonly workspace: Workspace,
    private readonly program: string,
    { folder }: Jars,
  ) {
    const jars = readdirSync(folder)
      .filter((name) => name.endsWith('.jar'))
      .sort()
    this.classPath = [workspace.folder, ...jars.map((name) => join(folder, name))].join(':')
  }

  start(args: readonly string[], cwd?: string): Child {
    return this.workspace.start(this.program, [...JVM_OPTIONS, '-cp', this.classPath, ...args], cwd)
  }

  /** Throws an InputError that starts with `failure` if the program fails. */
  async run(failure: string, args: readonly string[], cwd?: string): Promise<void> {
    const { handle, ended } = this.start(args, cwd)
    const [code, errors] = await Promise.all([ended, text(handle.stderr), text(handle.stdout)])
    if (code !== 0)
      throw new InputError(`${failure}: ${/^(?!SLF4J|WARNING).+/m.exec(errors)?.[0] ?? `exit code ${code}`}`)
  }

  compileDriver(): Promise<void> {
    const files = Object.entries({ Main, Member, StaticLoggerBinder, Writer }).map(([name, source]) => {
      writeFileSync(join(this.workspace.folder, `${name}.java`), source)
      return `${name}.java`
    })
    return this.run('Some jars in --kafka-home are missing or damaged', [
      'com.sun.tools.javac.Main',
      '-proc:none',
      '-nowarn',
      '-d',
      '.',
      ...files,
    ])
  }
}
