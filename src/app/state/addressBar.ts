// Goes from screen to screen, and keeps the URL in step. Loading, pasting, Back and each button all call `navigate`.
//
// The scenario is kept while another screen is shown. For example, a user edits a run, opens #examples and presses Back.
// The page then shows the same run with its undo steps, and does not read its link again.

import { isDocumentAddress } from '../../analysis/documents/address.ts'
import type { CheckSource } from '../../analysis/export/compareCheck.ts'
import { isEqual } from '../../base/core/isEqual.ts'
import { checkIn } from '../../base/scenario/link/check.ts'
import { type Decoded, describeLinkWarnings, encode } from '../../base/scenario/link/link.ts'
import { hasLink } from '../../base/scenario/link/pasted.ts'
import type { Scenario } from '../../base/scenario/scenario.ts'
import type { LabPage } from '../labPage.ts'
import { changeHistory } from './changeHistory.ts'
import { resetComparePanel } from './comparePanel.ts'
import { handleDialogMove, historyBusy, pushEntry, startDialogHistory } from './dialogHistory.ts'
import { keepScreen, readKeptScenario, readKeptScreen } from './keptScreen.ts'
import { reportLoadError } from './loadError.ts'
import { loadPage, readWithLab } from './loadPage.ts'
import { NO_DRAWER, opensOnResults, usePanels } from './panels.ts'
import { withoutSlides } from './presentedState.ts'
import { leaveValues, readKeptValues, returnToValues } from './reload.ts'
import { type Address, findAddress, hasScenario, type Route, readAddress, writeAddress } from './route.ts'
import { savedTalk } from './savedPage.ts'
import { isOwnAddress, nameScenario, readScenarioAt, shownAddress, startScenario, withCheck } from './scenarioLink.ts'
import { coveredRoute, labRoute, shownRoute, useVisits, visit } from './shownRoute.ts'
import { type AppState, appState, cannotRun, isReview, setAppState, stateWhere, useAppState } from './state.ts'
import { showsSides } from './sweepTab.ts'
import { replaceScenario } from './undo.ts'
import { applyView, fitsLink, scenarioWithView } from './view/storedView.ts'
import { currentWayBack, setWayBack, type WayBack } from './wayBack.ts'

/** What comes with a scenario: a result check and its source, the place that opens it, or the link that it was read from. */
type Origin = {
  readonly check?: string | undefined
  readonly source?: CheckSource
  readonly wayBack?: WayBack | undefined
  readonly link?: string
}

type Move = Origin & {
  /** By default, the page keeps its scenario. */
  readonly scenario?: Scenario
  /** By default, a move adds an entry to the browser's history. With `reached`, the browser is at its entry already. */
  readonly entry?: 'replaced' | 'reached'
}

/** What the page keeps in `history.state`. */
type Entry = {
  /** An entry with the `scenarioId` of the page is about the scenario that is still open, however old its link is. */
  readonly scenarioId?: number
  readonly wayBack?: WayBack | undefined
  /** The entry before this one has the screen that the examples or the check have taken the place of. */
  readonly canStepBack?: boolean
}

/** Avoids updating the URL at every step of a drag. */
const DEBOUNCE_MS = 300

let debounceTimer: ReturnType<typeof setTimeout> | undefined
/** The URL fragment that this module last wrote or loaded. */
let lastFragment: string | undefined
let scenarioId = 0

const fragment = (): string => location.hash.slice(1)

/** Shows a screen, with another scenario if the move has one. It is done at once, unless scripts have to be loaded. */
export async function navigate(route: Route, move: Move = {}): Promise<void> {
  const { scenario, entry } = move
  const { draft } = appState()
  const fragmentAtStart = lastFragment
  const isLoaded = !scenario || draft.scenario.lab === scenario.lab
  const page = isLoaded ? draft.page : await loadPage(scenario.lab).catch(reportLoadError)
  const isOvertaken = entry === 'reached' && lastFragment !== fragmentAtStart
  if (!page || isOvertaken) return
  if (!entry && historyBusy()) await historyBusy()

  const before = shownRoute()
  if (!entry) addEntry(route, before, move)
  if (scenario) openScenario(scenario, page, route, move)
  show(route, before)
  // The link of a new scenario is complete only once that has run. A figure changes its address in each frame of a drag.
  const isFigureEdit = entry === 'replaced' && route.screen === 'learn' && route.place.includes('?')
  if (isFigureEdit) writeUrlSoon(DEBOUNCE_MS)
  else if (!scenario) writeUrl()
  else if (entry) changeHistory('replaceState', { ...history.state, scenarioId })
}

export const navigateToScenario = (scenario: Scenario, origin: Origin = {}): Promise<void> =>
  navigate({ screen: 'lab' }, { ...origin, scenario })

/** Shows the examples or the check, unless that screen is shown. */
export async function navigateToScreen(screen: 'examples' | 'check'): Promise<void> {
  if (shownRoute().screen !== screen) await navigate({ screen })
}

/** Shows a part of the course. A lesson that is presented stays so. */
export function navigateToCourse(place: string, entry?: 'replaced'): void {
  const before = shownRoute()
  const isPresented = before.screen === 'learn' && before.isPresented === true && place !== 'learn'
  void navigate({ screen: 'learn', place, isPresented }, entry && { entry })
}

/** Lists the slides of a talk. By default, that is the user's own. */
export const navigateToTalk = (talk = ''): Promise<void> => navigate({ screen: 'talk', talk })

/** Shows the current scenario, unless it is shown. */
export function navigateToCurrentScenario(): void {
  if (!hasScenario(shownRoute())) void navigate(labRoute())
}

/** Returns from the examples or the check to what was shown before. Where possible, it leaves no step for Back. */
export function leaveScreen(): void {
  const { canStepBack }: Entry = history.state ?? {}
  if (canStepBack) history.back()
  else void navigate(coveredRoute(), { entry: 'replaced' })
}

/** Opens the claims over the column, or closes them. */
export function showClaims(showsClaims: boolean): void {
  const route = shownRoute()
  if (route.screen === 'lab' && Boolean(route.showsClaims) !== showsClaims)
    void navigate({ ...route, showsClaims }, { entry: 'replaced' })
}

/** Goes to an address. An invalid link shows an error, and leaves the page unchanged unless part of it is usable. */
export async function navigateToAddress(address: Address, move: Move = {}): Promise<void> {
  const { route, link } = address
  if (!hasScenario(route)) return navigate(route, move).then(() => reportCut(address))
  const fragmentAtStart = lastFragment
  const decoded = await readScenarioAt(address).catch(reportLoadError)
  if (!decoded || (move.entry === 'reached' && lastFragment !== fragmentAtStart)) return
  if ('scenario' in decoded)
    await navigate(route, { ...move, scenario: decoded.scenario, check: checkIn(link), source: 'link', link })
  else if (decoded.kept) await navigate({ screen: 'lab' }, { ...move, scenario: decoded.kept })
  reportCut(address)
  reportLink(decoded)
}

/** Brings the current history entry up to date, and adds one after it. */
function addEntry(route: Route, before: Route, { scenario, check, wayBack, link: readFrom }: Move): void {
  writeUrl()
  if (scenario) scenarioId = Math.random()
  const name = isDocumentAddress(readFrom) ? readFrom : undefined
  const link = name ?? (scenario ? withCheck(encode(scenario), check) : '')
  const isCover = ({ screen }: Route): boolean => screen === 'examples' || screen === 'check'
  const state: Entry = { scenarioId, canStepBack: isCover(route) && !isCover(before), ...(wayBack && { wayBack }) }
  // `writeUrl` adds the link of a scenario that is open already.
  pushEntry(`#${scenario || !hasScenario(route) ? writeAddress({ route, link }) : fragment()}`, state)
  lastFragment = fragment()
}

function show(route: Route, before: Route): void {
  // A lesson has its answers and its task's values again when the user returns to it.
  const [left, entered] = [before, route].map((each) =>
    each.screen === 'learn' ? each.place.split('/')[1] : undefined,
  )
  if (left && left !== entered) leaveValues(left)
  if (entered && left !== entered) returnToValues(entered)

  const isOtherScreen = route.screen !== before.screen && !(hasScenario(route) && hasScenario(before))
  if (isOtherScreen) usePanels.setState({ dialog: undefined, ...NO_DRAWER })
  if (isOtherScreen && !hasScenario(route)) setAppState({ playing: false })
  if (route.screen === 'lab' && route.showsClaims)
    usePanels.setState({ timer: undefined, isSideFolded: false, ...NO_DRAWER })
  visit(route)
}

/** Opens another scenario and applies its view. */
function openScenario(scenario: Scenario, page: LabPage, route: Route, move: Move): void {
  if (move.entry) scenarioId = Math.random()
  rememberForItsLab(withoutSlides(appState()))
  // Someone who goes through the events or the advice of several examples stays in that tab.
  const { tab } = usePanels.getState()
  const keepsTab = (tab === 'events' || tab === 'advice') && !opensOnResults(scenario)
  usePanels.setState({ tab: keepsTab ? tab : undefined, timer: undefined })
  resetComparePanel()
  replaceScenario(scenario, page)
  noteOrigin(route, move)
}

function noteOrigin(route: Route, { check, source = 'file', wayBack, link = '' }: Origin): void {
  setAppState(({ draft }) => ({ received: check ? { check, source, scenario: draft.scenario } : undefined }))
  setWayBack(wayBack)
  nameScenario(link.toLowerCase())
  // The end of a presentation leads to the lab, as the same link would open it.
  if (route.screen === 'slides') visit(readAddress(route.claim ?? link).route)
}

/** Each lab has its last scenario again when the user returns to it. A review and a choice of a timeout are no such scenario. */
function rememberForItsLab(state: AppState): void {
  if (isReview(state) || showsSides(state)) return
  const { lab } = state.draft.scenario
  const { [lab]: _, ...others } = state.lastScenarios
  setAppState({ lastScenarios: { ...others, [lab]: scenarioWithView(state) } })
}

/** Shows what is wrong with a link, or which of its values were replaced. Shows nothing for an ordinary link. */
function reportLink(decoded: Decoded): void {
  if ('problem' in decoded) return setAppState({ notice: { kind: 'link', what: decoded.problem } })
  if (!decoded.warnings) return
  setAppState({ notice: { kind: 'link', what: describeLinkWarnings(decoded).join(' '), opened: true } })
}

function reportCut({ isCut }: Address): void {
  const what = 'This link ends before the number of its slide, so the first slide was opened instead.'
  if (isCut) setAppState({ notice: { kind: 'link', what, opened: true } })
}

/** Calls `open` with a lab, at once if it is the current one. Reports it if the lab's scripts cannot be fetched. */
export async function withLab(lab: string, open: (page: LabPage) => unknown): Promise<void> {
  const { draft } = appState()
  const page = draft.scenario.lab === lab ? draft.page : await loadPage(lab).catch(reportLoadError)
  if (page) await open(page)
}

/** Moves a link whose # arrived as %23 from the path or the query to the fragment. */
export function restoreEscapedHash(): void {
  if (fragment() === '' && hasLink(location.href))
    changeHistory('replaceState', null, location.href.replace('%23', '#'))
}

/** Opens the address in the URL. This adds no undo step. `onLab` learns its lab early, and may be called twice. */
export async function openInitialUrl(onLab?: (lab: string) => void): Promise<void> {
  readKeptValues()
  lastFragment = fragment()
  const kept = readKeptScreen()
  const address = readAddress(lastFragment || (savedTalk() ? `talk/${savedTalk()}` : ''))
  const { route } = address
  scenarioId = kept?.scenarioId ?? Math.random()
  if (kept) usePanels.setState({ dialog: kept.dialog })

  const own = kept?.scenario ?? address.link
  const link = typeof own === 'string' ? own : ''
  const decoded = await (typeof own === 'string'
    ? readScenarioAt({ route: kept?.visits.find(({ screen }) => screen === 'lab') ?? route, link }, onLab)
    : readWithLab(() => readKeptScenario(own), onLab))
  const scenario =
    'scenario' in decoded ? decoded.scenario : (decoded.kept ?? (await readWithLab(startScenario, onLab)))
  onLab?.(scenario.lab)
  const page = await loadPage(scenario.lab)
  setAppState({ draft: { scenario: applyView(scenario), page, invalidInputs: {} } })
  reportCut(address)
  reportLink(decoded)

  useVisits.setState({ visits: [{ screen: 'lab' }] })
  if ('problem' in decoded) return visit(hasScenario(route) ? { screen: 'lab' } : route)
  noteOrigin(route, { check: checkIn(link), source: 'link', wayBack: kept?.wayBack, link })
  if (kept) useVisits.setState({ visits: kept.visits })
  else visit(route)
}

/** Follows the URL after the user edits it or moves in the history. */
async function handleUrlChange(): Promise<void> {
  const keepScenario = (): void => {
    lastFragment = fragment()
    writeUrl()
  }
  if (handleDialogMove(keepScenario) || fragment() === lastFragment) return
  clearTimeout(debounceTimer)
  lastFragment = fragment()
  const address = readAddress(lastFragment)
  const { wayBack, scenarioId: idOfEntry }: Entry = history.state ?? {}
  if (idOfEntry === scenarioId) await navigate(address.route, { entry: 'reached' })
  else await navigateToAddress(address, { entry: 'reached', wayBack })
}

/** Opens an address that is pasted outside a text field. */
async function handlePaste({ target, clipboardData }: ClipboardEvent): Promise<void> {
  const isField = target instanceof Element && target.matches('textarea, input:not([type=checkbox], [type=range])')
  const address = isField ? undefined : findAddress(clipboardData?.getData('text/plain') ?? '')
  if (address && (await isOwnAddress(address).catch(reportLoadError))) await navigateToAddress(address)
}

function writeUrl(): void {
  clearTimeout(debounceTimer)
  // The URL has just changed and its event has not been handled yet. Do not overwrite it.
  if (lastFragment !== undefined && fragment() !== lastFragment) return
  const address = shownAddress()
  const wayBack = hasScenario(shownRoute()) ? currentWayBack() : undefined
  const state: Entry = { ...history.state, scenarioId, wayBack }
  const url = fitsLink(address) ? address : fragment()
  if (url !== fragment() || !isEqual(state, history.state)) changeHistory('replaceState', state, `#${url}`)
  lastFragment = fragment()
}

function writeUrlSoon(delayMs: number): void {
  clearTimeout(debounceTimer)
  debounceTimer = setTimeout(writeUrl, delayMs)
}

/** The first run of a scenario chooses a question, which is no change of its link. The run of an edit can be one. */
function hasSameLink(now: AppState, before: AppState): boolean {
  if (now.run !== before.run && now.view.chosen.baselineScenario) return false
  if (now.curveAxis !== before.curveAxis) return false
  const { question } = now.view.chosen

  if (question?.isPinned && !isEqual(question, before.view.chosen.question)) return false
  return isEqual({ ...now.view.chosen, question: undefined }, { ...before.view.chosen, question: undefined })
}

function followScenario(now: AppState, before: AppState): void {
  const edited = now.draft.scenario !== before.draft.scenario
  // Half-typed text is restored only for the scenario in the URL, so the URL must not lag behind it.
  if (!edited && now.draft !== before.draft && Object.keys(now.draft.invalidInputs).length > 0) return writeUrl()
  // During playback, only edits update the URL.
  if (!edited && (now.playing || (hasSameLink(now, before) && !before.playing))) return
  writeUrlSoon(DEBOUNCE_MS)
}

/** Starts syncing the URL and the app state, and opening pasted links. Returns a function that stops it. */
export function startUrlSync(): () => void {
  // After a reload, the link needs the run for its question and its range.
  if (readKeptScreen()?.scenario !== undefined)
    void stateWhere((state) => state.run !== undefined || isReview(state) || cannotRun(state)).then(writeUrl)
  const stops = [useAppState.subscribe(followScenario), startDialogHistory(writeUrl), keepScreen(() => scenarioId)]
  const load = () => void handleUrlChange()
  const paste = (event: ClipboardEvent) => void handlePaste(event)
  document.addEventListener('paste', paste)
  window.addEventListener('popstate', load)
  window.addEventListener('hashchange', load)
  // The address can have changed while the page was starting.
  if (lastFragment !== undefined && fragment() !== lastFragment) load()
  return () => {
    for (const stop of stops) stop()
    clearTimeout(debounceTimer)
    document.removeEventListener('paste', paste)
    window.removeEventListener('popstate', load)
    window.removeEventListener('hashchange', load)
  }
}
