// Reads a configuration file in any supported format. No other part of the check sees the text.

import { formatCount } from '../../core/text/grammar.ts'
import type { ConfigComponent } from '../../kafka/verdicts/types.ts'
import type { AddNote } from './pair.ts'
import { MALFORMED } from './properties.ts'
import { guessRelease } from './release.ts'
import { sectionsOf, selectGroups } from './sections.ts'
import { settingsIn } from './settings.ts'
import { readPairs } from './syntax/detect.ts'
import type { Input, InputNote } from './types.ts'

const MAX_LENGTH = 20_000_000
const MAX_LINES = 2_000_000
const MAX_NOTES = 200
const NOTHING_FOUND =
  'No Kafka settings were found. Use lines such as request.timeout.ms=30000, environment variables, YAML, JSON, code or a log.'

function collectNotes(): { note: AddNote; list(): InputNote[] } {
  const notes = new Map<string, InputNote>()
  let omitted = 0
  let firstOmitted = Number.POSITIVE_INFINITY
  return {
    note(line, says) {
      if (notes.size < MAX_NOTES) notes.set(`${line} ${says}`, { line, says })
      else {
        omitted++
        firstOmitted = Math.min(firstOmitted, line)
      }
    },
    list: () => [
      ...[...notes.values()].sort((a, b) => a.line - b.line),
      ...(omitted > 0 ? [{ line: firstOmitted, says: `Not listed: ${formatCount(omitted, 'more note')}.` }] : []),
    ],
  }
}

const unreadable = (says: string): Input => ({ sections: [], guess: guessRelease('', []), notes: [{ line: 1, says }] })

/**
 * Never throws. The result holds no secrets or host names.
 * `component` selects among the components of the file, or else replaces the guess.
 */
export function readInput(text: string, component?: ConfigComponent): Input {
  if (text.length > MAX_LENGTH)
    return unreadable('The file is larger than 20 MB. Use only the part with the Kafka settings.')
  const plain = text.replace(/\r\n?/g, '\n')
  if (plain.split('\n', MAX_LINES + 1).length > MAX_LINES)
    return unreadable('The file has more than 2 million lines. Use only the part with the Kafka settings.')
  const { note, list } = collectNotes()
  const groups = selectGroups(settingsIn(readPairs(plain, note), note), component, note)
  if (groups.length === 0 && /[\0\ufffd]/.test(text)) return unreadable('This is a binary file. Use a text file.')
  const guess = guessRelease(plain, groups)
  if (list().some(({ says }) => says === MALFORMED)) return { sections: [], guess, notes: list() }
  const sections = sectionsOf(groups, guess.kafka, note)
  return { sections, guess, notes: sections.length > 0 ? list() : [{ line: 1, says: NOTHING_FOUND }, ...list()] }
}
