// Writes and reads the address of a figure. A figure is a page of Learn that shows all timers of one part of Kafka. Its
// address holds all that the user has chosen: the figure, the situation, the release, the selected timer and the edited values.
//
//   learn/producer/offline/2.1?timer=delivery&delivery.timeout.ms=45000&fault.1.start=3000
//   learn/producer/offline/librdkafka?message.timeout.ms=45000
//
// Each part after `learn` may be missing. `learn/request.timeout.ms` opens the figure that has this key, with its timer
// selected. The addresses of the lessons start in the same way (course.ts), so no figure and no key has the id of a lesson.

import { formatList } from '../../../base/core/text/grammar.ts'
import { releaseTable } from '../../../base/kafka/releaseTable.ts'
import { compareVersions } from '../../../base/kafka/versions.ts'
import {
  type Figure,
  figureInputOf,
  LIBRDKAFKA,
  nameOfKey,
  newestReleaseOf,
  releasesOf,
  scenarioOfFigure,
} from './figure.ts'
import { figures, figureWithKey, librdkafkaTimersOf } from './figures.ts'
import { type FigureState, isFaultTime, openedFigure, timerIdsOf, withRelease, withSituation } from './state.ts'

const TIMER_KEY = 'timer'
/** The value of a fault's end if it has none. */
const NEVER = 'never'
/** A sentence quotes at most this many characters of an address. */
const MAX_QUOTED_LENGTH = 40
/** Each of these has been the newest release of the figures. Links name them, and open the one that is the newest now. */
const RELEASES_ONCE_NEWEST = releaseTable.map(({ id }) => id).filter((id) => compareVersions(id, '4.4') >= 0)

/** Returns the address of a figure in this state. The timer with which the figure opens anyway is left out. */
export function addressOfFigure({ figure, situation, kafka, timer, values }: FigureState): string {
  const parameters: string[] = []
  // `values` has only the user's edits, by the ids of their inputs. Undefined is the end of a fault that never ends.
  if (timer !== figure.opening.timer) parameters.push(`${TIMER_KEY}=${timer}`)
  for (const [id, value] of Object.entries(values)) parameters.push(`${nameOfKey(figure, kafka, id)}=${value ?? NEVER}`)
  const path = `learn/${figure.id}/${situation.id}/${kafka}`
  return parameters.length > 0 ? `${path}?${parameters.join('&')}` : path
}

/** Returns the state that an address holds, and a sentence for each invalid part, which is ignored. The labs must be loaded. */
export function parseFigureAddress(address: string): {
  readonly state: FigureState
  readonly problems: readonly string[]
} {
  const [path, query] = splitAtFirst(address, '?')
  const [, name, situationId = '', kafka = ''] = path.split('/')
  let state = openByName(name)
  if (!state) {
    const problem = `Learn has no lesson, figure or setting with the name ${quote(name)}. Choose one below.`
    return { state: openedFigure(figures[0]), problems: [problem] }
  }

  // Each step returns the next state, and adds to the problems. The order matters: the situation decides which releases
  // exist, and the release decides the names of the keys.
  const problems: string[] = []
  state = readSituation(state, situationId, problems)
  state = readRelease(state, kafka, problems)
  // No key and no valid value has a character that needs an escape.
  for (const parameter of query.split('&')) {
    const [key, text] = splitAtFirst(parameter, '=')
    state = key === TIMER_KEY ? readTimer(state, text, problems) : readValue(state, key, text, problems)
  }
  return { state, problems }
}

/** Opens the figure with this id, or the one that has this key of a setting. Without a name, it opens the first figure. */
function openByName(name: string | undefined): FigureState | undefined {
  if (!name) return openedFigure(figures[0])
  const figure = figures.find(({ id }) => id === name)
  if (figure) return openedFigure(figure)
  return openByJavaKey(name) ?? openByLibrdkafkaKey(name)
}

/** Opens the figure of a key, in the situation that shows its timer, and in the newest release that has the key. */
function openByJavaKey(key: string): FigureState | undefined {
  const found = figureWithKey(key)
  if (!found) return undefined
  const { figure, timer } = found
  const opened = openedFigure(figure, timer)
  // A situation is what happens in the figure, such as an offline broker. It `shows` the timers that it suits best.
  const situation = figure.situations.find(({ shows }) => shows?.includes(timer)) ?? opened.situation
  const release = releasesOf(figure, situation).findLast(
    ({ kafka }) => kafka !== LIBRDKAFKA && figureInputOf(scenarioOfFigure(figure, situation, kafka), key),
  )
  return { ...opened, situation, kafka: release?.kafka ?? opened.kafka }
}

function openByLibrdkafkaKey(key: string): FigureState | undefined {
  for (const figure of figures) {
    const timer = librdkafkaTimersOf(figure).find(({ keys }) => keys.includes(key))
    if (timer) return { ...openedFigure(figure, timer.id), kafka: LIBRDKAFKA }
  }
  return undefined
}

function readSituation(state: FigureState, situationId: string, problems: string[]): FigureState {
  const { situations } = state.figure
  const situation = situations.find(({ id }) => id === situationId)
  if (situation) return withSituation(state, situation)
  const knownIds = situations.map(({ id }) => id)
  if (situationId) problems.push(describeUnknown(state.figure, 'situation', situationId, knownIds))
  return state
}

function readRelease(state: FigureState, kafka: string, problems: string[]): FigureState {
  const knownReleases = releasesOf(state.figure, state.situation).map((release) => release.kafka)
  if (knownReleases.includes(kafka)) return withRelease(state, kafka)
  if (RELEASES_ONCE_NEWEST.includes(kafka)) return withRelease(state, newestReleaseOf(state.figure))
  if (kafka) problems.push(describeUnknown(state.figure, 'release', kafka, knownReleases))
  return state
}

function readTimer(state: FigureState, timer: string, problems: string[]): FigureState {
  const knownTimers = timerIdsOf(state)
  if (knownTimers.includes(timer)) return { ...state, timer }
  if (timer) problems.push(describeUnknown(state.figure, 'timer', timer, knownTimers))
  return state
}

/** Reads the value of a setting, or a time of a fault. */
function readValue(state: FigureState, key: string, text: string, problems: string[]): FigureState {
  const { figure, kafka } = state
  // An edited value stays if the user switches between the Java client and librdkafka, so the settings of both are
  // known. A setting has one id, but the address has the name that the chosen client uses for it.
  const ids = Object.keys({ ...figure.keys, ...figure.inLibrdkafka?.keys })
  const knownKeys = ids.map((id) => nameOfKey(figure, kafka, id))
  const isSetting = knownKeys.includes(key)
  if (!isSetting && !isFaultTime(key)) {
    if (key) problems.push(describeUnknown(figure, 'setting', key, knownKeys))
    return state
  }

  const isWholeNumber = /^\d+$/.test(text) && Number.isSafeInteger(Number(text))
  if (!isWholeNumber && text !== NEVER) {
    problems.push(`This link gives ${key} the value ${quote(text)}. Use a whole number, with times in ms.`)
    return state
  }
  const id = isSetting ? ids[knownKeys.indexOf(key)] : key
  const value = isWholeNumber ? Number(text) : undefined
  return { ...state, values: { ...state.values, [id]: value } }
}

function describeUnknown(figure: Figure, kind: string, text: string, knownNames: readonly string[]): string {
  return `This link names the ${kind} ${quote(text)}, which the figure ${figure.name} does not have. It has ${formatList(knownNames)}.`
}

function quote(text: string): string {
  const shortText = text.length > MAX_QUOTED_LENGTH ? `${text.slice(0, MAX_QUOTED_LENGTH)}…` : text
  return `“${shortText}”`
}

/** Returns the text before and after the first separator. Without one, the second is empty. */
function splitAtFirst(text: string, separator: string): [string, string] {
  const [before, ...after] = text.split(separator)
  return [before, after.join(separator)]
}
