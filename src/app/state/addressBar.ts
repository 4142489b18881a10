// The address bar follows the page, and the page follows the address bar. A link carries the question and where its reader looks.

import { clipRange, sameRange } from '../../core/range.ts'
import { labs } from '../../labs/index.ts'
import { loadAllLabPages, loadLabPage } from '../../labs/loadPage.ts'
import { allPresets } from '../../scenario/findPreset.ts'
import { type Decoded, decode, encode, labsInLink } from '../../scenario/link/link.ts'
import { limits, type Scenario, type View } from '../../scenario/scenario.ts'
import { expectNewScenario } from './run.ts'
import { type AppState, appState, type Range, setAppState, useAppState } from './state.ts'
import { replaceScenario } from './undo.ts'

/** A drag writes no address; a pause does. */
const DEBOUNCE_MS = 300

let debounceTimer: ReturnType<typeof setTimeout> | undefined
/** What the address bar holds by our own hand. */
let lastFragment: string | undefined

const fragment = (): string => location.hash.slice(1)

/** A part of the run in whole milliseconds, as far as it lies within the run; undefined: none of it does. */
const roundedRange = ({ from, to }: Range, until: number): Range | undefined =>
  clipRange({ from: Math.floor(from), to: Math.ceil(to) }, until)

/** The part that was chosen: not that which a run opens with by itself, and all of it where it opens with a part. */
function rangeForLink(range: AppState['range'], opens: AppState['opens'], until: number): Range | undefined {
  if (opens === undefined || opens === 'to come') return range && roundedRange(range, until)
  return range === opens ? undefined : roundedRange(range ?? { from: 0, to: until }, until)
}

/** Where the visitor looks, as a link carries it: only what was chosen, and only what the question has. */
function viewOf({
  range,
  opens,
  brush,
  playhead,
  selected,
  axis,
  overlay,
  only,
  opened,
  draft,
}: AppState): View | undefined {
  const { until, variants } = draft.scenario
  const marked = brush && roundedRange(brush, until)
  const view: View = {
    ...rangeForLink(range, opens, until),
    ...(marked && { brush: [marked.from, marked.to] as const }),
    ...(playhead !== undefined && { playhead: Math.min(Math.max(playhead, 0), until) }),
    ...(selected && selected.variant < variants.length && { selected: [selected.variant, selected.row] as const }),
    ...(axis === 'linear' && { axis }),
    ...(overlay?.every((variant) => variant < variants.length) && { overlay }),
    ...(only && { only }),
    ...(opened && { opened: [opened.lane, opened.first] as const }),
  }
  return Object.keys(view).length > 0 ? view : undefined
}

function withView({ view: _, ...scenario }: Scenario, view: View | undefined): Scenario {
  return view === undefined ? scenario : { ...scenario, view }
}

/** The question with what its reader sees of it. */
export const scenarioWithView = (state: AppState): Scenario => withView(state.draft.scenario, viewOf(state))

/** The link of what is on the screen, without the leading #. */
export const linkOf = (state: AppState): string => encode(scenarioWithView(state))

/** Whether a link of that length should be offered at all. */
export const fitsLink = (link: string): boolean => link.length <= limits.linkLength

/** Takes the place in a run that a scenario brings along, and gives the scenario without it. */
function applyView(scenario: Scenario): Scenario {
  const { view } = scenario
  const asked = view?.from === undefined || view.to === undefined ? undefined : { from: view.from, to: view.to }
  const range = asked && asked.from <= 0 && asked.to >= scenario.until ? undefined : asked
  const brush = view?.brush && { from: view.brush[0], to: view.brush[1] }
  setAppState({
    range,
    // What nobody has chosen is chosen by the run.
    opens: view === undefined ? 'to come' : undefined,
    // Who looks into what is marked has zoomed into it.
    trail: range && sameRange(range, brush) ? [range] : [],
    brush,
    playhead: view?.playhead,
    selected: view?.selected && { variant: view.selected[0], row: view.selected[1] },
    axis: view?.axis ?? 'elastic',
    overlay: view?.overlay,
    only: view?.only,
    opened: view?.opened && { lane: view.opened[0], first: view.opened[1] },
    playing: false,
  })
  return withView(scenario, undefined)
}

const reportLinkError = (problem: string): void => setAppState({ trouble: { kind: 'link', what: problem } })

/** Says that the scripts of a lab did not arrive. */
export function reportLoadError(error: unknown): void {
  const why = error instanceof Error ? error.message : String(error)
  reportLinkError(`A part of the page could not be loaded: ${why}. Reload the page.`)
}

/** What a link stands for, once the labs that it takes are loaded; an empty one for the first preset. */
async function resolveLink(link: string): Promise<Decoded> {
  const needed = labsInLink(link)
  await Promise.all((needed.length > 0 ? needed : [labs[0].name]).map(loadLabPage))
  if (link === '') return { scenario: firstPreset() }
  const decoded = decode(link)
  if ('scenario' in decoded) return decoded
  // A damaged link may not name its lab. What is reported and kept must not depend on which labs are loaded.
  await loadAllLabPages()
  return decode(link)
}

const firstPreset = (): Scenario => allPresets()[0]?.scenario as Scenario

/** Opens the question of the address, or the first preset. It is nobody's edit, so it cannot be undone. */
export async function openInitialUrl(): Promise<void> {
  lastFragment = fragment()
  const decoded = await resolveLink(lastFragment)
  const scenario = 'scenario' in decoded ? decoded.scenario : (decoded.kept ?? firstPreset())
  setAppState({ draft: { scenario: applyView(scenario), slips: {} } })
  if ('problem' in decoded) reportLinkError(decoded.problem)
}

/** Loads what somebody put into the address bar, or went back to. A bad link leaves the page as it is, and says so. */
async function handleUrlChange(): Promise<void> {
  const asked = fragment()
  if (asked === lastFragment) return
  clearTimeout(debounceTimer)
  lastFragment = asked
  const decoded = await resolveLink(asked).catch(reportLoadError)
  if (decoded === undefined || asked !== lastFragment) return
  const scenario = 'scenario' in decoded ? decoded.scenario : decoded.kept
  if (scenario !== undefined) openScenario(scenario)
  if ('problem' in decoded) reportLinkError(decoded.problem)
}

/** Opens another question, with the place in it that it brings along. */
function openScenario(scenario: Scenario): void {
  expectNewScenario()
  replaceScenario(withView(scenario, undefined))
  applyView(scenario)
}

/** Opens another question as a place of its own in the browser's history: back leads here again. */
export function navigateToScenario(scenario: Scenario): void {
  writeUrl()
  history.pushState(null, '', `#${encode(scenario)}`)
  lastFragment = fragment()
  openScenario(scenario)
}

function writeUrl(): void {
  clearTimeout(debounceTimer)
  const link = linkOf(appState())
  if (!fitsLink(link) || link === lastFragment) return
  // Another link has just been put there, and has yet to be told of: it is not to be written over.
  if (lastFragment !== undefined && fragment() !== lastFragment) return
  history.replaceState(null, '', `#${link}`)
  lastFragment = fragment()
}

/** From now on the address bar follows, after a short pause, and is followed. */
export function startUrlSync(): () => void {
  const stop = useAppState.subscribe((now, before) => {
    const edited = now.draft.scenario !== before.draft.scenario
    // While it plays, the cursor writes no address; an edit does.
    if (!edited && (now.playing || sameView(now, before))) return
    clearTimeout(debounceTimer)
    debounceTimer = setTimeout(writeUrl, DEBOUNCE_MS)
  })
  const load = () => void handleUrlChange()
  window.addEventListener('popstate', load)
  window.addEventListener('hashchange', load)
  return () => {
    stop()
    clearTimeout(debounceTimer)
    window.removeEventListener('popstate', load)
    window.removeEventListener('hashchange', load)
  }
}

const sameView = (a: AppState, b: AppState): boolean =>
  a.range === b.range &&
  a.brush === b.brush &&
  a.playhead === b.playhead &&
  a.selected === b.selected &&
  a.axis === b.axis &&
  a.overlay === b.overlay &&
  a.only === b.only &&
  a.opened === b.opened &&
  a.playing === b.playing
