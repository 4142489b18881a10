// Finds presets and parts of the page by words, settings and pasted error messages.

import { settingKeysIn } from '../../kafka/settings/form.ts'
import type { LabEntry } from '../../labs/index.ts'
import { labs } from '../../labs/index.ts'
import { labOf } from '../../labs/lab.ts'
import { destinationsOf } from '../sections/list.ts'
import { navigateToScenario } from '../state/addressBar.ts'
import { goToLab } from '../state/switchLab.ts'
import { rank, type Searchable } from './ranking.ts'

type Entry = Searchable & {
  /** The title of its lab, if it is shown next to the heading. */
  readonly lab: string
  readonly open: () => void
}

export type SearchGroup = Pick<Entry, 'heading' | 'lab'> & { readonly entries: Entry[] }

/**
 * The matches under their headings, best first. Among equal ones, those of `currentLab` come first. An empty query lists
 * all presets. All labs must be loaded.
 */
export function searchGroups(query: string, currentLab: string): readonly SearchGroup[] {
  const ordered = [...labs].sort((a, b) => Number(b.name === currentLab) - Number(a.name === currentLab))
  const presets = ordered.flatMap(presetEntries)
  const groups = new Map<string, SearchGroup>()
  for (const entry of query.trim() === '' ? presets : rank([...sectionEntries(ordered), ...presets], query)) {
    const { heading, lab } = entry
    const group = groups.get(lab + heading) ?? { heading, lab, entries: [] }
    // A section that several labs have opens in the first one that matches.
    if (!group.entries.some(({ title }) => title === entry.title)) group.entries.push(entry)
    groups.set(lab + heading, group)
  }
  return [...groups.values()]
}

function presetEntries({ name, title: lab }: LabEntry): Entry[] {
  const { presets, form } = labOf({ lab: name })
  const blank = form.newScenario()
  return [
    ...presets.map(({ problem, title, question, next, id, link, keywords, inputs, scenario }) => ({
      heading: problem,
      lab,
      title,
      description: question,
      keywords,
      inputs,
      mentions: [
        next,
        id,
        link,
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
      inputs: [],
      mentions: [],
      open: () => navigateToScenario(blank),
    },
  ]
}

const sectionEntries = (ordered: readonly LabEntry[]): Entry[] =>
  ordered.flatMap((lab) =>
    destinationsOf(lab.name).map(({ title, keywords, open }) => ({
      heading: 'Sections',
      lab: '',
      title,
      description: lab === ordered[0] ? '' : `In ${lab.title}`,
      keywords: [keywords],
      inputs: [],
      // A setting that no preset is about still leads to its field.
      mentions: title === 'All settings' ? settingKeysIn({ lab: lab.name }) : [],
      open: () => void goToLab(lab.name).then(open),
    })),
  )
