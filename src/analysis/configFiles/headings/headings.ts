// Finds the headings of a pasted text, which are comments that name a component, such as `# producer`.
//
// People paste several files as one text, and put such a comment or a line such as `$ cat consumer.properties` above each.
// syntaxes.ts then reads each part in its own syntax, and components.ts decides whose settings a part has.

import { findComponentInName } from '../keys.ts'
import type { Pair, Source } from '../pair.ts'
import { wordsOf } from '../products.ts'
import { MAX_GROUPS } from '../settings.ts'
import { syntaxNamedBy } from '../syntax/recognize.ts'

export type ComponentHeading = {
  /** The word that names the component, in lower case, such as `producer` or `controller`. */
  readonly word: string
  readonly line: number
  /** The line of the next heading, or Infinity for the last one. */
  readonly nextHeadingLine: number
}

/** Captures the component in `# producer`, `# --- Kafka consumer settings ---` or `# server.properties`. */
const HEADING =
  /^#[-#=*[ \t]{0,80}(?:kafka |the |my |our )?(producer|consumer|admin|topic|broker|controller|server(?=\.))s?(?:[ .](?:config(?:s|urations?)?|settings|properties|props|client|\d+))?(?::? ?\(.*\)|: ?[\w.-]+)?[-#=*\]: \t]*$/i

/**
 * Captures the name in `[producer]`, `Producer:`, `$ cat producer.properties` and `==> producer.properties <==`, which
 * `tail` prints. A property must follow, perhaps after comments and empty lines.
 */
const OTHER_HEADING =
  /^(?:\[([\w .]{1,60})\]|([\w .]{1,60}):|\S{0,80}\$ cat (?:\S{0,200}\/)?([\w.]{1,60})|==> (?:\S{0,200}\/)?([\w.]{1,60}) <==) *$(?=(?:\n(?:[#;].*)?){1,40}^[a-z][\w.]* *=)/gm

const MAX_TEXT_LENGTH = 256_000
const MAX_HEADING_LENGTH = 200

/** Returns the headings in the order of the text. There are none if the file's name says whose file it is. */
export function findHeadings({ text, options }: Source): ComponentHeading[] {
  if (text.length > MAX_TEXT_LENGTH || namesOneComponent(options.name)) return []
  const comments: { word: string; line: number }[] = []
  for (const [index, lineText] of text.split('\n').entries()) {
    const word = HEADING.exec(lineText.slice(0, MAX_HEADING_LENGTH))?.[1]
    if (word) comments.push({ word: word.toLowerCase(), line: index + 1 })
  }
  if (comments.length > MAX_GROUPS) return []
  return comments.map((comment, index) => ({ ...comment, nextHeadingLine: comments[index + 1]?.line ?? Infinity }))
}

/** Returns true for `producer.properties`, but false for `producer-and-consumer.txt`. */
function namesOneComponent(fileName = ''): boolean {
  const components = [fileName, ...wordsOf(fileName)]
    .map(findComponentInName)
    .filter((component) => component !== undefined)
  return new Set(components).size === 1
}

/** Turns the other ways to name a part of a pasted text into comments. A file of another format has its own meaning for them. */
export function withHeadingsAsComments(text: string, fileName = ''): string {
  const syntax = syntaxNamedBy(fileName) ?? 'properties'
  if (text.length > MAX_TEXT_LENGTH || syntax !== 'properties') return text
  return text.replace(OTHER_HEADING, (lineText, ...captures: string[]) => {
    // Each form has its own capture, and only one of them has matched.
    const comment = `# ${captures.find(Boolean)}`
    return HEADING.test(comment) ? comment : lineText
  })
}

/** Returns whether two parts of a text set the same key, which suggests that they come from different files. */
export function shareAnyKey(parts: readonly (readonly Pair[])[]): boolean {
  const keys = parts.flatMap((pairs) => [...new Set(pairs.map(({ key }) => key))])
  return new Set(keys).size < keys.length
}
