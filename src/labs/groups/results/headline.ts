// The headline about one or two variants, and the event that explains it.

import { formatCount } from '../../../core/text/grammar.ts'
import { letterOf } from '../../../core/text/letter.ts'
import { formatNumber } from '../../../core/text/number.ts'
import { fieldOf } from '../../../core/trace/trace.ts'
import type { Headline, ResultTone } from '../../../results/result.ts'
import type { LabResults } from '../../lab.ts'
import { nameAt } from '../explain/rows.ts'
import {
  amountOf,
  formatAmount,
  formatTime,
  formatTimes,
  isOpen,
  keepsRebalancing,
  type Measure,
  mainMeasure,
  nobodyReads,
  SIMILAR,
  toneOf,
} from './measures.ts'
import { describeReasons, reasonOf } from './reason.ts'
import { type VariantRun, variantRuns } from './variantRun.ts'

type Sentence = Headline['sentence']

export const headline: LabResults['headline'] = (scenario, traces, first, second = first) => {
  const all = variantRuns(scenario, traces)
  const pair = [first, second].map(({ index, name }) => ({ ...all[index], name }))
  const stopped = pair.find(({ trace }) => trace.ended !== 'until')
  if (stopped) return limitHeadline(stopped)
  const measure = mainMeasure(pair)
  const reason = describeReasons(measure, pair[0], pair[1])
  const [least, most] = pair.toSorted((a, b) => amountOf(measure, a) - amountOf(measure, b))
  const isSimilar =
    amountOf(measure, most) <= SIMILAR * amountOf(measure, least) && isOpen(measure, most) === isOpen(measure, least)
  if (measure === 'unread' && isSimilar) return { sentence: sharedUnread(least, most), reason }

  // "Never" and "none" only make sense after the other result.
  const [a, b] = amountOf(measure, least) === 0 ? [most, least] : pair
  const start = statement(measure, a, b, toneOf(measure, a, all))
  if (shortAmount(measure, a) === shortAmount(measure, b))
    return { sentence: first.index === second.index ? start : [...start, ' in both variants'], reason }
  const ofB = { text: shortAmount(measure, b), tone: toneOf(measure, b, all) }
  return {
    sentence: [...start, ` ${withVariant(a.name)}, `, ofB, ` ${withVariant(withoutSharedKey(b.name, a.name))}`],
    reason,
  }
}

function limitHeadline({ trace, variant, world }: VariantRun): Headline {
  const isSteps = trace.ended === 'steps'
  const hasSmallBatches = isSteps && world.config.maxPollRecords < world.partitions / world.consumers.length
  return {
    sentence: [
      `Variant ${letterOf(variant)} has `,
      { text: `too many ${isSteps ? 'polls and requests' : 'events'} to simulate`, tone: 'plain' },
    ],
    reason: [
      `The run stops at ${formatTime(trace.until)}. Use a shorter run, fewer consumers or ${hasSmallBatches ? 'more records per poll' : 'fewer records'}.`,
    ],
  }
}

/** States the result of `run`, with a subject that is also true of `other`. */
function statement(measure: Measure, run: VariantRun, other: VariantRun, tone: ResultTone): Sentence {
  const amount = { text: shortAmount(measure, run), tone }
  switch (measure) {
    case 'unread':
      return [nobodyReads(run, other), amount]
    case 'stopped':
      return ['Other consumers stop for ', amount]
    case 'rebalances':
      return ['The group rebalances ', amount]
    case 'removals': {
      const names = new Set([run, other].flatMap(({ trace, timeouts }) => timeouts.map((row) => nameAt(trace, row))))
      return [`${names.size === 1 ? [...names][0] : 'A consumer'} is removed `, amount]
    }
    case 'duplicates':
      return [
        { text: formatCount(run.processedTwice, 'record'), tone },
        ` ${run.processedTwice === 1 ? 'is' : 'are'} processed twice`,
      ]
  }
}

function shortAmount(measure: Measure, run: VariantRun): string {
  const amount = amountOf(measure, run)
  if (measure === 'rebalances' && keepsRebalancing(run)) return 'again and again'
  if (measure === 'duplicates') return amount === 0 ? 'none' : formatNumber(amount)
  return measure === 'unread' || (measure === 'stopped' && amount > 0)
    ? formatAmount(measure, run)
    : formatTimes(amount)
}

/** `100` for `max.poll.records=100` after `max.poll.records=500`. */
function withoutSharedKey(name: string, previous: string): string {
  const key = previous.slice(0, previous.indexOf('=') + 1)
  return name.startsWith(key) ? name.slice(key.length) : name
}

/** `with Kafka 3.0`, `with a 10 s session timeout`, `with the consumer protocol`. */
function withVariant(name: string): string {
  if (name === 'consumer protocol') return `with the ${name}`
  if (!/^\d.* (timeout|delay|interval)$/.test(name)) return `with ${name}`
  return `with ${/^(8|1[18]\b)/.test(name) ? 'an' : 'a'} ${name}`
}

function sharedUnread(least: VariantRun, most: VariantRun): Sentence {
  if (!most.longestGap) return [{ text: 'No partition', tone: 'good' }, ' waits for a consumer']
  const text = formatAmount('unread', isOpen('unread', least) ? least : most)
  const start = nobodyReads(least, most)
  const bound = text === formatAmount('unread', least) || start.endsWith('up to ') ? '' : 'up to '
  return [start + bound, { text, tone: 'bad' }, consequence([least, most])]
}

/** What else is true of all runs, as the end of a sentence. */
function consequence(runs: readonly VariantRun[]): string {
  if (runs.every(repeatsOneBatch)) return ', and one batch is processed twice'
  const counts = [...new Set(runs.map(({ processedTwice }) => processedTwice))]
  if (!counts.includes(0))
    return `, and ${counts.length > 1 ? 'up to ' : ''}${formatCount(Math.max(...counts), 'record is', 'records are')} processed twice`
  if (counts.length === 1 && runs.every((run) => run.removals.length > 0 && !isOpen('unread', run)))
    return ', but no record is processed twice'
  return runs.every((run) => run.rebalances.length === 0 && !isOpen('unread', run))
    ? ', but the group does not rebalance'
    : ''
}

const repeatsOneBatch = ({ trace, longBatches, pollTimeouts, processedTwice }: VariantRun): boolean =>
  longBatches.length === 1 && pollTimeouts.length === 1 && fieldOf(trace, longBatches[0], 'records') === processedTwice

/** The event behind the headline, in the first compared variant that has a bad result. */
export const firstEvent: LabResults['firstEvent'] = (scenario, traces, compared) => {
  const runs = variantRuns(scenario, traces).filter(({ variant }) => compared.includes(variant))
  const measure = mainMeasure(runs)
  const run = runs.find((each) => toneOf(measure, each, runs) === 'bad') ?? runs[0]
  return { variant: run.variant, row: reasonOf(measure, run).row ?? 0 }
}
