// The addresses of the figures. One holds all that the user has chosen, and each part after `learn` may be missing:
//
//   learn/producer/offline/2.1?timer=delivery&delivery.timeout.ms=45000&fault.1.start=3000
//   learn/producer/offline/librdkafka?message.timeout.ms=45000
//
// `learn/request.timeout.ms` opens the figure that has this key, with its timer selected. The addresses of the lessons
// start in the same way (course.ts), so no figure and no key has the id of a lesson.

import { formatList } from '../../../base/core/text/grammar.ts'
import { type Figure, figureInputOf, LIBRDKAFKA, nameOfKey, releasesOf, scenarioOfFigure } from './figure.ts'
import { figures, figureWithKey, librdkafkaTimersOf } from './figures.ts'
import { type FigureState, isFaultTime, openedFigure, timerIdsOf, withRelease, withSituation } from './state.ts'

const TIMER = 'timer'
/** The value of a fault's end if it has none. */
const NEVER = 'never'
/** A sentence quotes at most this many characters of an address. */
const MAX_QUOTED = 40

export function addressOfFigure({ figure, situation, kafka, timer, values }: FigureState): string {
  const query = [
    ...(timer === figure.opening.timer ? [] : [`${TIMER}=${timer}`]),
    ...Object.entries(values).map(([id, value]) => `${nameOfKey(figure, kafka, id)}=${value ?? NEVER}`),
  ].join('&')
  return `learn/${figure.id}/${situation.id}/${kafka}${query && `?${query}`}`
}

const quoted = (text: string): string => `“${text.length > MAX_QUOTED ? `${text.slice(0, MAX_QUOTED)}…` : text}”`

const describeUnknown = (figure: Figure, what: string, text: string, known: readonly string[]): string =>
  `This link names the ${what} ${quoted(text)}, which the figure ${figure.name} does not have. It has ${formatList(known)}.`

function stateOfLibrdkafkaKey(key: string): FigureState | undefined {
  for (const figure of figures) {
    const timer = librdkafkaTimersOf(figure).find(({ keys }) => keys.includes(key))
    if (timer) return { ...openedFigure(figure, timer.id), kafka: LIBRDKAFKA }
  }
  return undefined
}

/** The figure of a key, in the situation that shows its timer, and in the newest release that has the key. */
function stateOfKey(key: string): FigureState | undefined {
  const found = figureWithKey(key)
  if (!found) return stateOfLibrdkafkaKey(key)
  const { figure, timer } = found
  const opened = openedFigure(figure, timer)
  const situation = figure.situations.find(({ shows }) => shows?.includes(timer)) ?? opened.situation
  const release = releasesOf(figure, situation).findLast(
    ({ kafka }) => kafka !== LIBRDKAFKA && figureInputOf(scenarioOfFigure(figure, situation, kafka), key),
  )
  return { ...opened, situation, kafka: release?.kafka ?? opened.kafka }
}

/** The state, and a sentence for each invalid part of the address, which is ignored. The labs must be loaded. */
export function figureAt(address: string): { readonly state: FigureState; readonly problems: readonly string[] } {
  const [path, ...query] = address.split('?')
  const [, name, situationId, kafka] = path.split('/')
  const named = name ? figures.find(({ id }) => id === name) : figures[0]
  const opened = named ? openedFigure(named) : stateOfKey(name)
  if (!opened) {
    const problem = `Learn has no lesson, figure or setting with the name ${quoted(name)}. Choose one below.`
    return { state: openedFigure(figures[0]), problems: [problem] }
  }
  const { figure } = opened
  const problems: string[] = []
  const checkKnown = (what: string, text: string | undefined, known: readonly string[]): text is string => {
    if (text && !known.includes(text)) problems.push(describeUnknown(figure, what, text, known))
    return text !== undefined && known.includes(text)
  }
  let state = opened
  const situations = figure.situations.map(({ id }) => id)
  if (checkKnown('situation', situationId, situations))
    state = withSituation(state, figure.situations[situations.indexOf(situationId)])
  const releases = releasesOf(figure, state.situation).map((each) => each.kafka)
  if (checkKnown('release', kafka, releases)) state = withRelease(state, kafka)
  const timers = timerIdsOf(state)
  // A value outlasts a change of the client, so the keys of both are known.
  const ids = Object.keys({ ...figure.keys, ...figure.inLibrdkafka?.keys })
  const names = ids.map((id) => nameOfKey(figure, state.kafka, id))
  // No key and no valid value has a character that needs an escape.
  for (const entry of query.join('?').split('&').filter(Boolean)) {
    const [key, ...rest] = entry.split('=')
    const text = rest.join('=')
    if (key === TIMER) state = checkKnown(TIMER, text, timers) ? { ...state, timer: text } : state
    else if (isFaultTime(key) || checkKnown('setting', key, names)) {
      const id = ids[names.indexOf(key)] ?? key
      if (text === NEVER || (/^\d+$/.test(text) && Number.isSafeInteger(Number(text))))
        state = { ...state, values: { ...state.values, [id]: text === NEVER ? undefined : Number(text) } }
      else problems.push(`This link gives ${key} the value ${quoted(text)}. Use a whole number, with times in ms.`)
    }
  }
  return { state, problems }
}
