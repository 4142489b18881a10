// Brokers are small integers. Sets of brokers are bit masks.

import { letterOf } from '../../base/core/text/letter.ts'

export const REPLICAS = 3
export const BROKERS: readonly number[] = [0, 1, 2]
export const BROKER_NAMES: readonly string[] = BROKERS.map(letterOf)

/** The only 2-bit value that is not a broker. */
export const NO_BROKER = 3

export const ALL_BROKERS = 0b111

export const has = (set: number, broker: number): boolean => ((set >> broker) & 1) === 1

/** The number of brokers in a set. */
export const sizeOf = (set: number): number => (set & 1) + ((set >> 1) & 1) + ((set >> 2) & 1)

/** The members of a set. */
export const brokersIn = (set: number): number[] => BROKERS.filter((b) => has(set, b))

/** A set as letters, such as `AC`. */
export const lettersOf = (set: number): string => brokersIn(set).map(letterOf).join('')

/**
 * Packs an ordered list of brokers, as in State.isrOrder. Each entry is the broker plus one in 2 bits. The first entry
 * is in the lowest bits.
 */
export const packList = (brokers: readonly number[]): number =>
  brokers.reduce((list, b, i) => list | ((b + 1) << (2 * i)), 0)

/** The brokers of a packed list, in order. */
export const unpackList = (list: number): number[] => (list === 0 ? [] : [(list & 3) - 1, ...unpackList(list >> 2)])

/** Keeps only the entries of a packed list that are in `set`. */
export function filterList(list: number, set: number): number {
  let kept = 0
  let at = 0
  for (let rest = list; rest !== 0; rest >>= 2) {
    if (!has(set, (rest & 3) - 1)) continue
    kept |= (rest & 3) << at
    at += 2
  }
  return kept
}

/** Appends a broker to a packed list of up to two brokers. */
export function appendToList(list: number, broker: number): number {
  const entry = broker + 1
  if (list === 0) return entry
  const usedBits = list < 4 ? 2 : 4
  return list | (entry << usedBits)
}
