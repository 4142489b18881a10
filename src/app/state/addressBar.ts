// Keeps the URL and the app state in sync in both directions. A link contains the scenario and the view.

import { errorMessage } from '../../core/errorMessage.ts'
import { clipRange, sameRange } from '../../core/range.ts'
import type { CheckSource } from '../../export/compareCheck.ts'
import { loadPage } from '../../labs/loadPage.ts'
import type { LabPage } from '../../labs/page.ts'
import { allPresets } from '../../scenario/findPreset.ts'
import { checkIn, parseCheck } from '../../scenario/link/check.ts'
import { type Decoded, decode, encode } from '../../scenario/link/link.ts'
import { hasLink } from '../../scenario/link/pasted.ts'
import { endOf, limits, type Scenario, type View } from '../../scenario/scenario.ts'
import { handleDialogMove, historyBusy, pushEntry, startDialogHistory } from './dialogHistory.ts'
import { closeDialog, openDialog, usePanels } from './panels.ts'
import { expectNewScenario } from './run.ts'
import { savedScenario } from './savedPage.ts'
import { type AppState, appState, type Range, setAppState, useAppState } from './state.ts'
import { replaceScenario } from './undo.ts'

/** Avoids updating the URL at every step of a drag. */
const DEBOUNCE_MS = 300
/** The fragment that opens the configuration check. It never holds a configuration. */
const CHECK = 'check'

/** The fragments of the course. */
const LEARN = /^learn(\/|$)/

let debounceTimer: ReturnType<typeof setTimeout> | undefined
/** The URL fragment that this module last wrote or loaded. */
let lastFragment: string | undefined

const fragment = (): string => location.hash.slice(1)

/** Rounds a range outward to whole milliseconds and clips it to the run. Undefined if it is outside the run. */
const roundedRange = ({ from, to }: Range, until: number): Range | undefined =>
  clipRange({ from: Math.floor(from), to: Math.ceil(to) }, until)

/**
 * The range to store in a link. The automatic initial range is omitted. If there is one and the user zoomed all the way
 * out, the whole run is stored explicitly.
 */
function rangeForLink(range: AppState['range'], opens: AppState['opens'], until: number): Range | undefined {
  if (opens === undefined || opens === 'to come') return range && roundedRange(range, until)
  return range === opens ? undefined : roundedRange(range ?? { from: 0, to: until }, until)
}

/** The view to store in a link. It has only what the user chose and what is valid for the scenario. */
export function viewOf(state: AppState): View | undefined {
  const { range, opens, brush, playhead, selected, axis, overlay, only, opened, allLanes, allMessages, draft } = state
  const { tab, node, hideRoutine, realRun } = state
  if (tab === 'sweep') return { tab }
  const [first = 0, second] = state.compared ?? []
  const { variants } = draft.scenario
  const until = draft.scenario.until === 'auto' ? (state.run?.until ?? limits.untilMs) : draft.scenario.until
  const marked = brush && roundedRange(brush, until)
  // An overlay already names the compared variants.
  const hasPair = !overlay && second !== undefined && second < variants.length && variants.length > 2
  const chosen: View = {
    ...(marked && { brush: [marked.from, marked.to] as const }),
    ...(playhead !== undefined && { playhead: Math.min(Math.max(playhead, 0), until) }),
    ...(selected && selected.variant < variants.length && { selected: [selected.variant, selected.row] as const }),
    ...(axis === 'elastic' && { axis }),
    ...(overlay?.every((variant) => variant < variants.length) && { overlay }),
    ...(only && { only }),
    ...(opened && { opened: [opened.lane, opened.first] as const }),
    ...(hasPair && { compared: [first, second] as const }),
    ...(allLanes && { allLanes }),
    ...(allMessages && { allMessages }),
    ...(realRun && { realRun }),
    ...(tab && { tab, ...(node && { node }), ...(hideRoutine && { hideRoutine }) }),
  }
  // Only a link without a view gets the automatic range, so any other link must store it.
  const automatic = range && Object.keys(chosen).length > 0 ? undefined : opens
  const view = { ...rangeForLink(range, automatic, until), ...chosen }
  return Object.keys(view).length > 0 ? view : undefined
}

function withView({ view: _, ...scenario }: Scenario, view: View | undefined): Scenario {
  return view === undefined ? scenario : { ...scenario, view }
}

/** The current scenario, including the view. */
export const scenarioWithView = (state: AppState): Scenario => withView(state.draft.scenario, viewOf(state))

/** The link to the current scenario and view, without the leading #. */
export const linkOf = (state: AppState): string => encode(scenarioWithView(state))

/** Whether a link is within the length limit. */
export const fitsLink = (link: string): boolean => link.length <= limits.linkLength

/** Applies a scenario's view to the app state and returns the scenario without it. */
export function applyView(scenario: Scenario): Scenario {
  const { view } = scenario
  const stored = view?.from === undefined || view.to === undefined ? undefined : { from: view.from, to: view.to }
  const range = stored && stored.from <= 0 && stored.to >= endOf(scenario) ? undefined : stored
  const brush = view?.brush && { from: view.brush[0], to: view.brush[1] }
  const pair = view?.overlay ?? view?.compared
  setAppState({
    range,
    // Without a stored view, the run determines the initial range.
    opens: view === undefined || view.tab === 'sweep' ? 'to come' : undefined,
    // A visible range that equals the marked range counts as a zoom into it.
    trail: range && sameRange(range, brush) ? [range] : [],
    brush,
    playhead: view?.playhead,
    selected: view?.selected && { variant: view.selected[0], row: view.selected[1] },
    axis: view?.axis ?? 'linear',
    compared: pair && [Math.min(...pair), Math.max(...pair)],
    allLanes: view?.allLanes ?? false,
    allMessages: view?.allMessages ?? false,
    realRun: view?.realRun ?? false,
    tab: view?.tab,
    node: view?.node,
    hideRoutine: view?.hideRoutine ?? false,
    revealed: [],
    minimap: undefined,
    newFault: undefined,
    overlay: view?.overlay,
    only: view?.only,
    opened: view?.opened && { lane: view.opened[0], first: view.opened[1] },
    playing: false,
  })
  return withView(scenario, undefined)
}

const reportLinkError = (problem: string): void => setAppState({ notice: { kind: 'link', what: problem } })

/** Reports that a lab's scripts failed to load. */
export function reportLoadError(error: unknown): void {
  const why = errorMessage(error)
  reportLinkError(`A part of the page could not be loaded: ${why}. Reload the page.`)
}

/** An empty link gives the scenario of the HTML file, or the first preset. */
const resolveLink = (link: string): Decoded => (link === '' ? { scenario: startScenario() } : decode(link))

/** The lab whose scripts the page needs first. */
export function labInUrl(): string {
  const decoded = decode(fragment())
  return ('scenario' in decoded ? decoded.scenario : (decoded.kept ?? startScenario())).lab
}

/** Calls `open` with a lab, at once if it is the current one. Reports it if the lab's scripts cannot be fetched. */
export async function withLab(lab: string, open: (page: LabPage) => void): Promise<void> {
  const { draft } = appState()
  const page = draft.scenario.lab === lab ? draft.page : await loadPage(lab).catch(reportLoadError)
  if (page) open(page)
}

const startScenario = (): Scenario => savedScenario() ?? allPresets[0].scenario

/** Moves a link whose # arrived as %23 from the path or the query to the fragment. */
export function restoreEscapedHash(): void {
  if (fragment() === '' && hasLink(location.href)) history.replaceState(null, '', location.href.replace('%23', '#'))
}

/** Opens the scenario in the URL. This adds no undo step. */
export async function openInitialUrl(): Promise<void> {
  lastFragment = fragment()
  if (lastFragment === CHECK) openDialog('doctor')
  if (LEARN.test(lastFragment)) usePanels.setState({ learn: lastFragment })
  const decoded = resolveLink(lastFragment === CHECK || LEARN.test(lastFragment) ? '' : lastFragment)
  const scenario = 'scenario' in decoded ? decoded.scenario : (decoded.kept ?? startScenario())
  const page = await loadPage(scenario.lab)
  setAppState({ draft: { scenario: applyView(scenario), page, invalidInputs: {} } })
  if ('problem' in decoded) reportLinkError(decoded.problem)
  else receiveCheck(checkIn(lastFragment), 'link')
}

/**
 * Loads the URL after the user edits it or navigates in the history. An invalid link shows an error, and leaves the
 * page unchanged unless part of it is usable.
 */
async function handleUrlChange(): Promise<void> {
  const keepScenario = (): void => {
    lastFragment = fragment()
    writeUrl()
  }
  if (handleDialogMove(keepScenario)) return
  const link = fragment()
  if (link === lastFragment) return
  clearTimeout(debounceTimer)
  lastFragment = link
  if (link === CHECK) return openDialog('doctor')
  closeDialog('doctor')
  if (LEARN.test(link)) return usePanels.setState({ learn: link })
  await openDecoded(resolveLink(link), link, (scenario, check) =>
    withLab(scenario.lab, (page) => {
      if (link === lastFragment) openScenario(scenario, page, check, 'link')
    }),
  )
}

/** Opens a link that is pasted outside a text field. */
async function handlePaste({ target, clipboardData }: ClipboardEvent): Promise<void> {
  const text = clipboardData?.getData('text/plain') ?? ''
  const isField = target instanceof Element && target.matches('textarea, input:not([type=checkbox], [type=range])')
  if (isField || !hasLink(text)) return
  await openDecoded(decode(text), text, (scenario, check) => navigateToScenario(scenario, check, 'link'))
}

async function openDecoded(
  decoded: Decoded,
  text: string,
  open: (scenario: Scenario, check?: string) => Promise<void>,
): Promise<void> {
  if ('scenario' in decoded) return open(decoded.scenario, checkIn(text))
  if (decoded.kept) await open(decoded.kept)
  reportLinkError(decoded.problem)
}

/** Attaches a result check to the scenario that was just opened. */
const receiveCheck = (check: string | undefined, source: CheckSource): void =>
  setAppState({ received: check ? { check, source, scenario: appState().draft.scenario } : undefined })

/** A check from a file may be any text, so only an intact one goes into the URL. */
const withCheck = (link: string, check = ''): string => (parseCheck(check) ? `${link}.${check}` : link)

/** Opens another scenario and applies its view. */
function openScenario(scenario: Scenario, page: LabPage, check: string | undefined, source: CheckSource): void {
  usePanels.setState({ learn: undefined, isPresenting: false })
  expectNewScenario()
  applyView(scenario)
  replaceScenario(withView(scenario, undefined), page)
  receiveCheck(check, source)
}

/**
 * Opens a scenario as a new browser history entry, so that Back returns to the current one. `check` is the result check
 * that came with it.
 */
export async function navigateToScenario(
  scenario: Scenario,
  check?: string,
  source: CheckSource = 'file',
): Promise<void> {
  const { draft } = appState()
  const page = draft.scenario.lab === scenario.lab ? draft.page : await loadPage(scenario.lab).catch(reportLoadError)
  if (!page) return
  if (historyBusy()) await historyBusy()
  addEntry(withCheck(encode(scenario), check))
  openScenario(scenario, page, check, source)
}

/** Opens a run of the configuration check, so that Back returns to the check. Close the check only afterward. */
export async function navigateFromCheck(scenario: Scenario): Promise<void> {
  if (fragment() !== CHECK) addEntry(CHECK)
  await navigateToScenario(scenario)
}

/** Shows a part of the course. With `isSameLesson`, it adds no entry to the browser's history. */
export function navigateToCourse(address: string, { isSameLesson = false } = {}): void {
  if (isSameLesson) {
    history.replaceState(null, '', `#${address}`)
    lastFragment = address
  } else addEntry(address)
  usePanels.setState({ learn: address })
  setAppState({ playing: false })
}

/** Closes the configuration check. The URL names the scenario again. */
export function closeCheck(): void {
  closeDialog('doctor')
  if (fragment() === CHECK) writeUrl()
}

/** Brings the current history entry up to date, and adds one after it. */
function addEntry(link: string): void {
  writeUrl()
  pushEntry(`#${link}`)
  lastFragment = fragment()
}

function writeUrl(): void {
  clearTimeout(debounceTimer)
  if (fragment() === CHECK && usePanels.getState().dialog === 'doctor') return
  const { received, draft } = appState()
  // The sender's check stays until the first edit, so that it survives a reload.
  const link =
    usePanels.getState().learn ??
    withCheck(linkOf(appState()), received?.scenario === draft.scenario ? received.check : undefined)
  if (!fitsLink(link) || link === lastFragment) return
  // The URL has just changed and its event has not been handled yet. Do not overwrite it.
  if (lastFragment !== undefined && fragment() !== lastFragment) return
  history.replaceState(history.state, '', `#${link}`)
  lastFragment = fragment()
}

/** Starts syncing the URL and the app state, and opening pasted links. Returns a function that stops it. */
export function startUrlSync(): () => void {
  const stop = useAppState.subscribe((now, before) => {
    const edited = now.draft.scenario !== before.draft.scenario
    // Half-typed text is restored only for the scenario in the URL, so the URL must not lag behind it.
    if (!edited && now.draft !== before.draft && Object.keys(now.draft.invalidInputs).length > 0) return writeUrl()
    // During playback, only edits update the URL.
    if (!edited && (now.playing || sameView(now, before))) return
    clearTimeout(debounceTimer)
    debounceTimer = setTimeout(writeUrl, DEBOUNCE_MS)
  })
  const stopDialogs = startDialogHistory(() => {
    writeUrl()
    return fragment() !== CHECK
  })
  const load = () => void handleUrlChange()
  const paste = (event: ClipboardEvent) => void handlePaste(event)
  document.addEventListener('paste', paste)
  window.addEventListener('popstate', load)
  window.addEventListener('hashchange', load)
  return () => {
    stop()
    stopDialogs()
    clearTimeout(debounceTimer)
    document.removeEventListener('paste', paste)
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
  a.compared === b.compared &&
  a.allLanes === b.allLanes &&
  a.allMessages === b.allMessages &&
  a.realRun === b.realRun &&
  a.tab === b.tab &&
  a.node === b.node &&
  a.hideRoutine === b.hideRoutine &&
  a.only === b.only &&
  a.opened === b.opened &&
  a.playing === b.playing
