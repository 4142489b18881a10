// A file can use the page's word for the nodes of its lab, such as "brokers", in place of "nodes".

import { matchWord } from '../../core/text/spelling.ts'
import type { Lab } from '../lab.ts'
import { nodesWordOf } from '../lab.ts'

export const isWordForNodes = (key: string): boolean =>
  matchWord(key, ['brokers', 'voters', 'consumers', 'controllers']) !== undefined

/**
 * Returns why such a key of the world is ignored, or undefined if it gives the nodes. Files that are older than these
 * words can have one beside "nodes", or for a list of addresses.
 */
export function explainIgnoredNodes(key: string, value: unknown, lab: Lab, hasNodes: boolean): string | undefined {
  const word = nodesWordOf(lab)
  const ownWords = lab.host === 'node' ? [word, 'controllers'] : [word]
  if (!matchWord(key, ownWords)) {
    const mayBeOfWorkload = lab.host === 'broker' && matchWord(key, ['consumers', 'controllers'])
    const hint = `The nodes of this lab are ${word}.`
    return mayBeOfWorkload ? `${hint} If its workload has this field, move it to world.workload.` : hint
  }
  if (hasNodes) return `The file also has "nodes", which gives the ${word}.`
  return hasHostNames(value) ? `Give the number of ${word}, and not their addresses.` : undefined
}

function hasHostNames(value: unknown): boolean {
  if (Array.isArray(value)) return value.some((item) => typeof item === 'string' && /:\d/.test(item))
  return typeof value === 'string' && /[a-z:]|\d\.\d+\./i.test(value)
}
