// The formats of `timeout-lab run`, and the options that choose a format.

import type { AnsweredRun } from '../../analysis/answer/answer.ts'
import { adviceLines } from '../../analysis/export/adviceText.ts'
import { toCsv } from '../../analysis/export/csv.ts'
import { toJson } from '../../analysis/export/json.ts'
import { toMarkdownCard } from '../../analysis/export/markdown.ts'
import { toMermaid } from '../../analysis/export/mermaid.ts'
import type { Snapshot } from '../../analysis/export/snapshot.ts'
import { type LabeledLink, openingLines, transcriptLines } from '../../analysis/export/transcript.ts'
import { comparedOf } from '../../analysis/results/mainMeasure.ts'
import { actionIn } from '../../analysis/results/notes/note.ts'
import { notesOf } from '../../analysis/results/notes/notes.ts'
import type { Run } from '../../analysis/results/run.ts'
import { formatList } from '../../base/core/text/grammar.ts'
import type { TerminalScreen } from '../../base/core/text/terminal.ts'
import { labOf, partOf } from '../../base/scenario/labs.ts'
import { limits } from '../../base/scenario/limits.ts'
import { encode } from '../../base/scenario/link/link.ts'
import { toSvg } from '../../drawing/image/svg.ts'
import { choiceOf, choices, type OptionValues } from './arguments.ts'
import { htmlFileOf } from './builtPage.ts'
import { InputError, UsageError } from './command.ts'
import { baseOption, shareableUrlOf, teamAddress } from './pageAddress.ts'
import { takeSnapshot } from './snapshot.ts'

const WIDTH = { least: 600, usual: 1000, most: 4000 }

export type OutputOptions = {
  readonly events: boolean
  readonly theme: 'light' | 'dark'
  readonly width: number
  readonly base: string | undefined
}

export type Format = {
  /** The options that affect it. */
  readonly options: readonly (keyof OutputOptions)[]
  /** The most events that a variant may have. */
  readonly eventLimit: number
  /** It shows a run as the page does, with the question and the changes of its view. */
  readonly showsPage?: true
  /** It is about the row of the table that the user has chosen in the page, if there is one. */
  readonly followsChosenRow?: true
  /** Of a comparison, it has only the table, so it needs no causes and no advice. */
  readonly isNote?: true
  /** It has What to set. */
  readonly hasAdvice?: true
  /** Returns the lines that come before those of `write`, and that need only the table of a comparison. */
  open?(run: AnsweredRun, screen: TerminalScreen): Iterable<string>
  /** Returns the text in parts, because the events of a long run do not fit in one string. */
  write(run: Run, settings: OutputOptions, screen: TerminalScreen): Iterable<string> | Promise<Iterable<string>>
  /** If it is defined, `write` leaves out the advice, and these lines follow. */
  writeAdvice?(run: AnsweredRun, screen: TerminalScreen): string[]
}

const ofTraces = (write: Format['write']): Format => ({ options: ['events'], eventLimit: limits.eventsHeadless, write })

const ofSnapshot = (
  write: (snapshot: Snapshot, settings: OutputOptions) => string,
  options: Format['options'],
): Format => ({
  options,
  eventLimit: limits.events,
  showsPage: true,
  write: (run, settings) => [write(takeSnapshot(run, settings.base), settings).trimEnd(), '\n'],
})

const toText = (run: Run, { events, base }: OutputOptions, screen: TerminalScreen): Iterable<string> =>
  transcriptLines(run, { events, screen, referral: referralLinkOf(run, base) })

/** The link to the scenario in the lab that simulates what this one leaves out, if there is one. */
function referralLinkOf(run: Run, base: string | undefined): LabeledLink | undefined {
  const lab = actionIn(notesOf(run, comparedOf(run)), 'lab')?.lab
  const scenario = lab && partOf(lab, 'convert')?.(run.scenario)
  if (!scenario) return undefined
  const url = shareableUrlOf(encode(scenario), base)
  return url ? { label: `This scenario in the ${labOf(scenario).title} lab`, url } : undefined
}

export async function toHtml(run: Run, { base }: Pick<OutputOptions, 'base'>): Promise<Iterable<string>> {
  const snapshot = takeSnapshot(run, base)
  return [await htmlFileOf(run, toSvg({ ...snapshot, url: teamAddress(base) && snapshot.url }), base)]
}

export const runFormats: ReadonlyMap<string, Format> = new Map([
  [
    'text',
    {
      ...ofTraces(toText),
      options: ['events', 'base'],
      followsChosenRow: true,
      open: openingLines,
      hasAdvice: true,
      writeAdvice: adviceLines,
    },
  ],
  ['json', { ...ofTraces(toJson), hasAdvice: true }],
  ['csv', ofTraces(toCsv)],
  ['svg', ofSnapshot((snapshot, settings) => toSvg(snapshot, settings).text, ['theme', 'width', 'base'])],
  ['md', { ...ofSnapshot((snapshot) => toMarkdownCard(snapshot), ['base']), isNote: true, hasAdvice: true }],
  ['mermaid', ofSnapshot(toMermaid, [])],
  ['html', { options: ['base'], eventLimit: limits.events, showsPage: true, write: toHtml }],
])

const themes = choices(['light', 'dark'])

export const outputOptions = {
  events: { help: 'includes the events. CSV then has a row per event instead of per variant.' },
  format: {
    value: 'FORMAT',
    choices: [...runFormats.keys()],
    help: `${formatList([...runFormats.keys()], 'or')} (default: text)`,
  },
  theme: {
    value: [...themes.keys()].join('|'),
    choices: [...themes.keys()],
    help: 'the colors of an SVG image (default: light)',
  },
  width: { value: 'PIXELS', help: `the width of an SVG image (default: ${WIDTH.usual})` },
  base: baseOption,
} as const

/** Throws an InputError for an invalid value. `warn` gets a message for each option that has no effect. */
export function outputOf<Chosen extends Pick<Format, 'options'>>(
  values: OptionValues<typeof outputOptions>,
  formats: ReadonlyMap<string, Chosen>,
  warn: (message: string) => void,
): { readonly format: Chosen; readonly settings: OutputOptions } {
  const { format: name = 'text', events = false, theme = 'light', width, base } = values
  if (name.toLowerCase() === 'png')
    throw new InputError("PNG needs a browser. Use --format svg, or the Share menu after 'timeout-lab open SCENARIO'.")
  const format = choiceOf('--format', name, formats)
  const settings = { events, theme: choiceOf('--theme', theme, themes), width: parseWidth(width), base }
  for (const option of Object.keys(settings))
    if (option in values && !format.options.some((each) => each === option))
      warn(`--${option} has no effect on --format ${name}.`)
  return { format, settings }
}

function parseWidth(text: string | undefined): number {
  if (text === undefined) return WIDTH.usual
  const width = Number(/^(\d+) ?(?:px)?$/i.exec(text)?.[1])
  if (width >= WIDTH.least && width <= WIDTH.most) return width
  throw new UsageError(`--width must be a whole number from ${WIDTH.least} to ${WIDTH.most}, not '${text}'.`)
}
