// What users read for the nodes of a KRaft quorum. Links, files and exported events have `n2` for "controller 2".

import { formatList } from '../core/text/grammar.ts'

/** Returns the name of a voter or an observer. `id` starts at 1. */
export const nameQuorumNode = (id: number, isObserver = false): string =>
  `${isObserver ? 'observer' : 'controller'} ${id}`

export const areControllers = (names: readonly string[]): boolean =>
  names.every((name) => name.startsWith('controller '))

/** Returns a list such as `controllers 2 and 3`. If it has any other name, such as that of an observer, all names stay whole. */
export function listQuorumNodes(names: readonly string[]): string {
  if (names.length < 2 || !areControllers(names)) return formatList(names)
  return `controllers ${formatList(names.map((name) => name.replace('controller ', '')))}`
}
