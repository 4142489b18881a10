// Reads the assignments in one line of an env file, a shell script or a Dockerfile.

import type { AddNote, Pair } from '../pair.ts'
import { isContinued } from './properties.ts'

const NAME = /[A-Z][A-Z\d]*_\w+/.source
const WORD = /(?:"(?:[^"\\]|\\.)*"|'[^']*'|\$\([^()]*\)|\$\{[^{}]*\}|`[^`]*`|[^\s"';&|\\])*/.source
const COMMAND = '(?<command>(?:export|set|ENV|-e|--env|-)[ =]|-e)?'
const OPTION = '(?<command>--(?:override|(?:producer|consumer)-property)[ =])'
const assignment = (before: string, name: string): RegExp =>
  new RegExp(`(?<!\\S)${before}(?<outer>["']?)(?<key>${name})=(?<word>(?<=["']${name}=).*?(?=\\k<outer>)|${WORD})`, 'g')
const SHELL_VARIABLE = assignment(COMMAND, NAME)
const SHELL_OPTION = assignment(OPTION, '[a-z][a-z\\d.]{1,99}')
const WHOLE_LINE = new RegExp(`^\\s*(?<command>- +|set )?(?<key>${NAME})=(?<word>.*)`)
/** The older form of a Dockerfile, without `=`. */
const DOCKER_LINE = new RegExp(`^\\s*(?<command>ENV )(?<key>${NAME})(?<separator> ) *(?<word>.*)`)
/** After a value: another variable, a command or an operator. */
const SHELL_SYNTAX = new RegExp(
  `^${WORD}(\\s+([A-Z]\\w*=|\\.?/|\\S*\\.sh\\b|\\S*bin/|(docker|java|exec|kafka-\\S+) |&&|\\|)|; *\\S|\\s*\\\\$)`,
)
const MAX_LINE = 5000

type Parts = { readonly [name in 'command' | 'outer' | 'key' | 'separator' | 'word']?: string }

function pairOf(parts: Parts, line: number, indent: string, closing: string): Pair {
  const { command = '', outer = '', key = '', separator = '=', word = '' } = parts
  const [, quote = '', content = word] = /^(["'])((?:(?!\1)[^\\]|\\.)*)\1$/.exec(word) ?? []
  const template = `${indent}${command}${outer}%k${separator}${quote}%v${quote}${outer}${closing}`
  const pair: Pair = { key, written: key, value: content, line, format: 'environment', template, scope: '' }
  return content.includes('`') ? { ...pair, value: undefined, writtenValue: content } : pair
}

/** Without a comment that starts outside quotes. */
const withoutComment = (text: string): string =>
  text.replace(/"(?:[^"\\]|\\.)*"|'[^']*'|\s#.*/g, (found) => (/^["']/.test(found) ? found : '')).trimEnd()

/** In an env file, the value is the rest of the line. `isShell`: the line is known to be a part of a command. */
export function variablesIn(written: string, line: number, isShell: boolean, note: AddNote): Pair[] {
  if (/\sKAFKA_/.test(written.slice(MAX_LINE))) note(line, 'This line is too long to be read. Split it.', 'unread')
  const text = withoutComment(written.slice(0, MAX_LINE))
  const indent = /^[ \t]{0,40}/.exec(text)?.[0] ?? ''
  const whole = DOCKER_LINE.exec(text) ?? (isShell ? undefined : WHOLE_LINE.exec(text))
  if (whole?.groups && !SHELL_SYNTAX.test(whole.groups.word)) return [pairOf(whole.groups, line, indent, '')]
  const closing = isContinued(text) ? ' \\' : ''
  const matches = [...text.matchAll(SHELL_VARIABLE), ...text.matchAll(SHELL_OPTION)]
  return matches.map(({ groups = {}, index }) => {
    const pair = pairOf(groups, line, index === indent.length ? indent : '', closing)
    const option = /^--(override|producer|consumer)/.exec(groups.command ?? '')?.[1]
    if (!option) return pair
    return {
      ...pair,
      format: 'properties',
      component: option === 'producer' || option === 'consumer' ? option : 'broker',
    }
  })
}
