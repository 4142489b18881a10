// Removes the comments of a file, so that no later step of reading takes one for evidence.

import type { Syntax } from '../context.ts'
import type { AddNote } from '../pair.ts'
import { isScript, withoutComments } from './code/outline.ts'

const QUOTED = /(?<![\w\\])(?:"(?:[^"\\\n]|\\.){0,5000}"|'[^'\n]{0,5000}')/.source
const outsideQuotes = ({ source }: RegExp): RegExp => new RegExp(`(${QUOTED})|${source}`, 'g')

const WHOLE_LINE = /^([ \t]*)[#!].*/gm
const AFTER_SPACE = outsideQuotes(/(?<!\S)#(?!\{).*/)
const AS_IN_C = outsideQuotes(/#.*|(?<!:)\/\/.*|(?<!\S)\/\*[\s\S]*?(?:\*\/|$)/)
/** In C, this line is no comment, and it names the library. */
const INCLUDE = /^#include [<"]/

function stripped(text: string, syntax: Syntax, name: string | undefined, note?: AddNote): string {
  if (syntax === 'code') return withoutComments(text, isScript(text, name), note).plain
  return text.replace(chooseCommentPattern(syntax), (found, kept) => kept ?? found.replace(/.+/g, ''))
}

/** Returns the pattern of a comment. Its first group captures text that stays: the indentation, or a quoted string. */
function chooseCommentPattern(syntax: Syntax): RegExp {
  if (syntax === 'properties' || syntax === 'log') return WHOLE_LINE
  if (syntax === 'yaml' || syntax === 'environment') return AFTER_SPACE
  return AS_IN_C
}

/** The result has the same lines, without spaces at their ends. `name` is that of the file. */
export function uncommented(text: string, syntax: Syntax, name?: string, note?: AddNote): string {
  const written = text.split('\n')
  return stripped(text, syntax, name, note)
    .split('\n')
    .map((line, index) => (INCLUDE.test(written[index]) ? written[index] : line.trimEnd()))
    .join('\n')
}
