// Finds the timers of Learn's figures by their keys and names, for the search of the examples and that of the settings.

import { type Figure, LIBRDKAFKA, newestReleaseOf, scenarioOfFigure } from '../../analysis/learn/figures/figure.ts'
import { figures, figureWithKey, librdkafkaTimersOf } from '../../analysis/learn/figures/figures.ts'
import { memoize } from '../../base/core/memoize.ts'
import type { Timer } from '../../base/core/timers.ts'
import { isLoaded, partOf } from '../../base/scenario/labs.ts'

export type TimerMatch = {
  /** The name of the timer, or its key while its lab is not loaded. */
  readonly name: string
  readonly key: string | undefined
  /** The name of its figure: `Producer`. */
  readonly figure: string
  readonly address: string
  /** The query is its whole key or name. */
  readonly isExact: boolean
}

/** A shorter query is part of too many names. */
const MIN_PART = 4

const timersIn = memoize((figure: Figure): readonly Timer[] => {
  const { lab, situations } = figure
  return partOf(lab, 'model').timers?.(scenarioOfFigure(figure, situations[0], newestReleaseOf(figure)), 0) ?? []
})

type Entry = {
  readonly figure: Figure
  readonly id: string
  readonly keys: readonly string[]
  readonly names: readonly string[]
}

const entriesWithLane = (figure: Figure): Entry[] =>
  figure.timers.map((id) => {
    const timer = isLoaded(figure.lab, 'model') ? timersIn(figure).find((each) => each.id === id) : undefined
    const keys = Object.keys(figure.keys).filter((key) => figure.keys[key] === id)
    return { figure, id, keys, names: [timer?.name, timer?.term].flatMap((name) => name ?? []) }
  })

const otherEntries = (figure: Figure): Entry[] =>
  figure.others.map(({ id, keys, name }) => ({ figure, id, keys, names: [name] }))

/** The settings that only librdkafka has. */
const librdkafkaMatchesOf = (figure: Figure, text: string): TimerMatch[] =>
  librdkafkaTimersOf(figure)
    .flatMap(({ keys }) => keys.filter((key) => key.includes(text) && !figureWithKey(key)))
    .map((key) => ({
      name: key,
      key,
      figure: `${figure.name}, ${LIBRDKAFKA}`,
      address: `learn/${key}`,
      isExact: key === text,
    }))

/** The timers with a lane come first. One of those is found by its name only once its lab is loaded. */
export function timerMatchesOf(query: string): TimerMatch[] {
  const text = query
    .trim()
    .toLowerCase()
    .replace(/\s+/g, ' ')
    .replace(/^net\.ipv4\./, '')
  if (text.length < MIN_PART) return []
  const ofKafka = [...figures.flatMap(entriesWithLane), ...figures.flatMap(otherEntries)].flatMap(
    ({ figure, id, keys, names }) => {
      const words = [...keys, ...names].map((word) => word.toLowerCase())
      if (!words.some((word) => word.includes(text))) return []
      const key = keys.find((each) => each === text) ?? keys.find((each) => each.includes(text)) ?? keys.at(0)
      const ofKey = key ? figureWithKey(key) : undefined
      const address = ofKey?.figure === figure && ofKey.timer === id ? `learn/${key}` : `learn/${figure.id}?timer=${id}`
      return { name: names.at(0) ?? keys[0], key, figure: figure.name, address, isExact: words.includes(text) }
    },
  )
  return [...ofKafka, ...figures.flatMap((figure) => librdkafkaMatchesOf(figure, text))]
}
