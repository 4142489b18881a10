// Tells functions and branches by the first line of an indented block.

import { memoize } from '../../../../base/core/memoize.ts'
import type { CodeBlock, Item } from './outline.ts'

const CONDITION =
  /^(\} ?)?(if|else|elif|elsif|unless|case|default|when|switch|match|catch|except|rescue)\b|\.ifPresent\(|\?\.let\b/
const SELECTION = /^(when|switch|match)\b.*[{)]$|\bmatch \{$/
const STATEMENT = /^(\} ?)?(for|foreach|while|try|with|using|lock|synchronized|return|new|await|throw)\b/
const FUNCTION =
  /\b(?:def|fun|fn|function|func(?: \([^)]*\))?) (?:self\.)?(\w+)|^[\w<>[\],.?@ ]*?(?<![\w.])(\w+) ?\(|(\w+) = .*=> \{$/

/** The blocks around a place, the innermost first. */
export function around(block: CodeBlock | undefined): CodeBlock[] {
  const blocks: CodeBlock[] = []
  for (let each = block; each; each = each.parent) blocks.push(each)
  return blocks
}

/** Undefined if the block is no function. */
export const functionName = memoize(({ header }: CodeBlock): string | undefined =>
  CONDITION.test(header) || STATEMENT.test(header) ? undefined : FUNCTION.exec(header)?.slice(1).find(Boolean),
)

export const functionAround = (block: CodeBlock | undefined): CodeBlock | undefined => around(block).find(functionName)

/** The conditions and functions that a statement is in, but `home` is not, the outermost first. */
export function branchesOf(statement: Item, home: CodeBlock | undefined): string[] {
  const shared = around(home)
  const own = around(statement.block).filter((block) => !shared.includes(block))
  const branches = own.flatMap((block) => {
    if (CONDITION.test(block.header))
      return `${/\belse\b(?! if)|^(\} ?)?default\b/.test(block.header) ? 'else' : 'if'} ${block.line}`
    return functionName(block) ? `function ${block.line}` : []
  })
  const isOneLine = CONDITION.test(statement.shape) || / (if|unless) [^\n]*$/.test(statement.shape)
  const isArm = own.length > 0 && SELECTION.test(own[0].header) && /[-=]>/.test(statement.shape)
  return [...(isOneLine || isArm ? [`if ${statement.line}`] : []), ...branches].reverse()
}
