// Finds the servers in the files of a command, because a broker and its controllers often have a file each.

import { basename } from 'node:path'
import type { ConfigWithQuorum } from '../../analysis/configFiles/quorum.ts'
import { readInput } from '../../analysis/configFiles/read.ts'
import { givenConfigOf } from '../../tools/doctor/headline.ts'
import type { Terminal } from './command.ts'
import { textOf } from './variableFiles.ts'

/** Returns the servers that state their roles. A single file needs no such list, because its check reads all of it. */
export async function findServersIn(files: readonly string[], terminal: Terminal): Promise<ConfigWithQuorum[]> {
  if (files.length === 1) return []
  const configs: ConfigWithQuorum[] = []
  for (const file of files) {
    const { sections, context } = readInput((await textOf(file, terminal)) ?? '', { name: basename(file) })
    configs.push(...sections.map((section) => givenConfigOf(section, context.kafka.value)))
  }
  return configs.filter(({ component, given }) => component === 'broker' && 'process.roles' in given)
}
