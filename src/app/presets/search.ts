// Finds presets and parts of the page by words, settings and pasted error messages.

import type { LabEntry } from '../../labs/index.ts'
import { labs } from '../../labs/index.ts'
import { labOf } from '../../labs/lab.ts'
import { destinationsOf } from '../sections/list.ts'
import { navigateToScenario } from '../state/addressBar.ts'
import { goToLab } from '../state/switchLab.ts'

type Entry = {
  readonly heading: string
  /** The title of its lab, if it is shown next to the heading. */
  readonly lab: string
  readonly title: string
  readonly description: string
  /** Further texts that the search matches. */
  readonly keywords: readonly string[]
  readonly open: () => void
}

export type SearchGroup = Pick<Entry, 'heading' | 'lab'> & { readonly entries: Entry[] }

/** The matches under their headings, those of `currentLab` first. An empty query lists all presets. All labs must be loaded. */
export function searchGroups(query: string, currentLab: string): readonly SearchGroup[] {
  const ordered = [...labs].sort((a, b) => Number(b.name === currentLab) - Number(a.name === currentLab))
  const presets = ordered.flatMap(presetEntries)
  const groups = new Map<string, SearchGroup>()
  for (const entry of query.trim() === '' ? presets : matching([...sectionEntries(ordered), ...presets], query)) {
    const { heading, lab } = entry
    const group = groups.get(lab + heading) ?? { heading, lab, entries: [] }
    group.entries.push(entry)
    groups.set(lab + heading, group)
  }
  return [...groups.values()]
}

function presetEntries({ name, title: lab }: LabEntry): Entry[] {
  const { presets, form } = labOf({ lab: name })
  const blank = form.newScenario()
  return [
    ...presets.map(({ problem = '', title, question, next, id, link, keywords = [], inputs = [], scenario }) => ({
      heading: problem,
      lab,
      title,
      description: question,
      keywords: [
        next,
        id,
        link,
        ...keywords,
        ...inputs,
        ...scenario.variants.flatMap(({ name, config }) => [name, ...Object.values(config).flatMap(Object.keys)]),
      ],
      open: () => navigateToScenario(scenario),
    })),
    {
      heading: 'Your own scenario',
      lab,
      title: blank.title,
      description: 'Start with 1 variant and no faults.',
      keywords: ['new'],
      open: () => navigateToScenario(blank),
    },
  ]
}

/** A section that several labs have opens in the first of them. */
const sectionEntries = (ordered: readonly LabEntry[]): Entry[] =>
  ordered
    .flatMap((lab) =>
      destinationsOf(lab.name).map(({ title, keywords, open }) => ({
        heading: 'Sections',
        lab: '',
        title,
        description: lab === ordered[0] ? '' : `In ${lab.title}`,
        keywords: [keywords],
        open: () => void goToLab(lab.name).then(open),
      })),
    )
    .filter(({ title }, index, all) => all.findIndex((other) => other.title === title) === index)

/** The entries that contain every word. If there are none, the query is read as a pasted message. */
function matching(entries: readonly Entry[], query: string): readonly Entry[] {
  // The value in `linger.ms=5` is the user's own.
  const words = query
    .toLowerCase()
    .replace(/(\.\w+)\s*=\s*\S*/g, '$1')
    .split(/\s+/)
  const exact = entries.filter(({ heading, title, description, keywords }) => {
    const text = [heading, title, description, ...keywords].join(' ').toLowerCase()
    return words.every((word) => text.includes(word))
  })
  if (exact.length > 0) return exact
  const pasted = new Set(wordsIn(query))
  const scores = entries.map(({ keywords }) => Math.max(...keywords.map((keyword) => lettersMatched(keyword, pasted))))
  const threshold = Math.max(Math.max(...scores) * MIN_SHARE, MIN_LETTERS)
  return entries.filter((_, index) => scores[index] >= threshold)
}

/** A pasted message has its own topic, host and numbers, so it need not have all words of a keyword. */
const MIN_SHARE = 0.7
/** A single common word is no match, but the name of an exception is. */
const MIN_LETTERS = 12

const wordsIn = (text: string): readonly string[] => text.toLowerCase().match(/[a-z]{2,}/g) ?? []

function lettersMatched(keyword: string, pasted: ReadonlySet<string>): number {
  const words = wordsIn(keyword)
  const letters = words.filter((word) => pasted.has(word)).join('').length
  return letters >= words.join('').length * MIN_SHARE ? letters : 0
}
