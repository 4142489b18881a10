// Cuts source code of any language into statements, arguments and entries. It knows only strings, comments, brackets
// and indentation.

import { type AddNote, lineNumberAt, noNote } from '../../pair.ts'

/** A line that has more deeply indented lines below it. */
export type CodeBlock = {
  /** The text of that line. */
  readonly header: string
  readonly indent: number
  readonly line: number
  readonly parent: CodeBlock | undefined
}

/** A statement, an argument or an entry of a map. */
export type Item = {
  readonly start: number
  /** Without comments. Of a long item, only the start. */
  text: string
  /** As `text`, and just as long, but strings are filled with `~`. */
  shape: string
  readonly line: number
  readonly block: CodeBlock | undefined
  /** The bracket that encloses it. */
  readonly bracket: Bracket | undefined
  /** Its index among the items of the bracket. */
  readonly position: number
  /** The character that ends it. */
  ending: string
}

/**
 * A pair of brackets with the items in it. In `props.put("acks", "all")`, it has the `sign` `(`, the text `props.put`
 * `before` it, two `items`, and the whole statement as its `owner`.
 */
export type Bracket = {
  readonly sign: string
  readonly at: number
  /** The item in which it opens, and the shape of that item up to there. */
  readonly owner: Item
  readonly before: string
  readonly items: Item[]
  readonly line: number
  /** The block of the items that start in its line, which indentation cannot show. */
  readonly block: CodeBlock | undefined
}

const MAX_TEXT = 1000
/** The start of an item tells what it is. */
export const MAX_HEAD = 200
const MAX_DEPTH = 60

const LONG_STRING = /"""[\s\S]*?(?:"""|$)|'''[\s\S]*?(?:'''|$)|`[^`]*`|@"[^"]*"|\br#"[\s\S]*?(?:"#|$)/
/** In Rust, `&'a` and `<'a>` start no string. */
const STRING = /(?<!\\)"(?:[^"\\\n]|\\.){0,5000}"|(?<![&<\\])'(?:[^'\\\n]|\\.){0,5000}'/
const COMMENT = /\/\*[\s\S]*?(?:\*\/|$)|(?<![:\\])\/\/.*|(?<![\w.])#(?!\w+ ?[=(;:]).*/
const REGULAR_EXPRESSION = /(?<=[(=,] ?)\/(?![*/ ])(?:[^/\\\n]|\\.){1,200}\//
const SCRIPT_COMMENT = /#.*|(?<=\n)=begin\b[\s\S]*?(?:\n=end|$)/
const HEREDOC = /<<[~-]['"]?(?<tag>[A-Z_]{1,40})\b[\s\S]*?(?:\n[ \t]*\k<tag>\b|$)/
const UNCLOSED = /^\/\*(?![\s\S]*\*\/$)|^("""|''')(?![\s\S]*\1$)/
/** The commas of `Map<String, Object>` separate nothing. */
const STRUCTURE = /(?<=\w)<[\w ,.?<>[\]]{0,100}>|[()[\]{},;\n]|[^\s()[\]{},;<]+|</g
const CONTINUES = /^\s*(\??\.(?!\.)|[{?:]|[+*|] |\+\+ |to |=>|-> )/

const SCRIPT = /^[ \t]*(def \w+(\(.*\)( -> .*)?:|\(.*[^=]\))?$|from [\w.]+ import |require ['"]|end$)/m

/** Whether only `#` starts a comment. `name` is that of the file. */
export const isScript = (text: string, name = ''): boolean => /\.(py|rb)$/.test(name) || SCRIPT.test(text)

const blank = (text: string, filler: string): string => text.replace(/.+/g, (line) => filler.repeat(line.length))

/** Both texts have the length and the lines of the source. */
export function withoutComments(source: string, isScript: boolean, note = noNote): { plain: string; shape: string } {
  const parts = isScript ? [LONG_STRING, STRING, HEREDOC] : [LONG_STRING, STRING, REGULAR_EXPRESSION]
  const strings = parts.map((part) => part.source).join('|')
  const pattern = new RegExp(`(${(isScript ? SCRIPT_COMMENT : COMMENT).source})|${strings}`, 'g')
  const plain = source.replace(pattern, (found, comment) => (comment ? blank(found, ' ') : found))
  const last = [...source.matchAll(pattern)].at(-1)
  if (last && UNCLOSED.test(last[0]))
    note(
      lineNumberAt(source, last.index),
      'This string or comment has no end, so the rest of the file is not read.',
      'unread',
    )
  return { plain, shape: source.replace(pattern, (found, comment) => blank(found, comment ? ' ' : '~')) }
}

/** The block around each line. */
function blocksOf(shape: string): (CodeBlock | undefined)[] {
  let open: CodeBlock | undefined
  return shape.split('\n').map((text, index) => {
    const header = text.trim().slice(0, MAX_HEAD)
    if (/^($|[{)]|~+$)/.test(header)) return open
    const indent = Math.min(text.search(/\S/), MAX_DEPTH)
    while (open && open.indent >= indent) open = open.parent
    open = { header, indent, line: index + 1, parent: open }
    return open.parent
  })
}

/**
 * All items in the order of their start. `isScript`: only `#` starts a comment, as in Python and Ruby.
 * Brackets that do not match are tolerated. Never throws.
 */
export function itemsOf(source: string, isScript: boolean, note: AddNote): Item[] {
  const { plain, shape } = withoutComments(source, isScript, note)
  const blocks = blocksOf(shape)
  const items: Item[] = []
  let bracket: Bracket | undefined
  let item: Item | undefined
  let line = 1
  let end = 0
  const finish = (ending: string) => {
    if (!item) return
    const to = Math.min(end, item.start + MAX_TEXT)
    Object.assign(item, { ending, text: plain.slice(item.start, to), shape: shape.slice(item.start, to) })
    item = undefined
  }
  const endsAtLineBreak = (at: number): boolean => {
    if (bracket && bracket.sign !== '{') return false
    const last = shape.slice(Math.max(0, end - 3), end)
    const isKey = last.endsWith('~:') && shape[item?.start ?? 0] === '~'
    const isOpen = isKey || /([=.|&?\\]|[=-]>| [-+*]| to)$/.test(last)
    return !isOpen && !CONTINUES.test(shape.slice(at, at + MAX_HEAD))
  }
  for (const { 0: token, index } of shape.matchAll(STRUCTURE)) {
    if (token === '\n') {
      if (item && endsAtLineBreak(index)) finish(token)
      line++
    } else if (token === ',' || token === ';') finish(token)
    else if (token === ')' || token === ']' || token === '}') {
      finish(token)
      item = bracket?.owner
      bracket = item?.bracket
      end = index + 1
    } else {
      if (!item) {
        const position = bracket?.items.length ?? 0
        const block = bracket?.line === line ? bracket.block : blocks[line - 1]
        item = { start: index, text: '', shape: '', line, block, bracket, position, ending: '' }
        items.push(item)
        bracket?.items.push(item)
      }
      if (token === '(' || token === '[' || token === '{') {
        const before = shape.slice(Math.max(item.start, index - MAX_HEAD), index).trimEnd()
        const header = `${before.slice(before.lastIndexOf('}') + 1).trim()} {`
        const isBody = token === '{' && item.block === blocks[line - 1]
        const block = isBody ? { header, indent: 0, line, parent: item.block } : item.block
        bracket = { sign: token, at: index, owner: item, before, items: [], line, block }
        item = undefined
      }
      end = index + token.length
    }
  }
  for (finish(''); bracket; bracket = bracket.owner.bracket) {
    item = bracket.owner
    finish('')
  }
  return items
}
