// Reads properties and environment variables, which may be mixed.

import type { AddNote, Pair } from '../pair.ts'
import { isContinued, readProperties } from '../properties.ts'
import { isProfileKey } from '../spring.ts'

const VARIABLE_LINE = /^\s*((export|set|ENV|docker|podman|sudo)\s|--?[a-z]|(-\s+)?["']?[A-Z][A-Z\d]*_\w+=)/
const VARIABLE = /(?<!\S)((?:export|set|ENV|-e|--env|-)[ =])?(["']?)([A-Z][A-Z\d]*_\w+)=("[^"]*"|'[^']*'|[^\s"']*)/g

function variablesIn(text: string, line: number): Pair[] {
  const indent = /^[ \t]{0,40}/.exec(text)?.[0]
  return [...text.split(/\s#/, 1)[0].matchAll(VARIABLE)].map(([, command = '', outer, key, value]) => {
    const quote = /^["']/.exec(value)?.[0] ?? ''
    const template = `${indent}${command}${outer}%k=${quote}%v${quote}${outer}${isContinued(text) ? ' \\' : ''}`
    return {
      key,
      written: key,
      value: quote ? value.slice(1, -1) : value,
      line,
      format: 'environment',
      template,
      scope: '',
    }
  })
}

export function readLines(text: string, note: AddNote): Pair[] {
  const variables: Pair[] = []
  /** The lines at which Spring Boot starts a new document. */
  const separators: number[] = []
  let continued: 'command' | 'property' | undefined
  let container = ''
  const rest = text.split('\n').map((line, index) => {
    if (!continued && /^\s*[#!]/.test(line)) {
      if (/^[#!]---$/.test(line)) separators.push(index + 1)
      return line
    }
    const kind = continued ?? (VARIABLE_LINE.test(line) ? 'command' : 'property')
    const found = kind === 'command' ? variablesIn(line, index + 1) : []
    const isCommand = kind === 'command' && (found.length > 0 || continued || isContinued(line))
    if (isCommand && /(docker|podman) run/.test(line)) container = `container ${index}`
    for (const pair of found) variables.push({ ...pair, scope: container })
    continued = isContinued(line) ? kind : undefined
    return isCommand ? '' : line
  })
  const { entries, notes } = readProperties(rest.join('\n'))
  for (const { line, says } of notes) note(line, says)
  const hasProfiles = entries.some(({ key }) => isProfileKey(key))
  let document = 0
  const properties = entries.map(({ key, value, line }): Pair => {
    while (hasProfiles && separators[document] < line) document++
    const separator = /^ ?[=:] ?/.exec(rest[line - 1].slice(key.length))?.[0] ?? '='
    const pair: Pair = { key, written: key, value, line, format: 'properties', scope: '' }
    const spelled = separator === '=' ? pair : { ...pair, template: `%k${separator}%v` }
    return document === 0 ? spelled : { ...spelled, scope: `profile ${document}`, inherits: '' }
  })
  return properties.concat(variables).sort((a, b) => a.line - b.line)
}
