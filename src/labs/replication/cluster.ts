// The cluster of a partition: the producer, the controller, and 3 replicas with their logs.

import { isReply } from '../../analysis/results/sequence.ts'
import { memoizeByValue } from '../../base/core/memoize.ts'
import { limits } from '../../base/scenario/limits.ts'
import type { Card } from '../../drawing/cluster/card.ts'
import type { Action, ClusterBuilder, ClusterLink, ClusterMessage, ClusterNode } from '../../drawing/cluster/cluster.ts'
import { BROKER_NAMES } from '../../simulation/replication/brokerSet.ts'
import {
  CRASH,
  DETECT,
  FETCH,
  FETCH_LOST,
  formatSchedule,
  kindOf,
  PRODUCE,
  RESTART,
  type Step,
  stepOf,
} from '../../simulation/replication/input/schedule.ts'
import { STEP_MS, stepOfInstant } from '../../simulation/replication/input/world.ts'
import { snapshotsOf } from '../../simulation/replication/snapshots.ts'
import { controllerCard, producerCard, replicaCard } from './cards.ts'
import { outcomesAt } from './results/recordOutcomes.ts'
import { partitionInputOf } from './scenario/compile.ts'
import { scheduleOf, setReplication } from './scenario/edit.ts'

/** In ms. A step has no duration, so its request is halfway at the step's instant, and its response follows. */
const FLIGHT = STEP_MS / 4

const stepNames = new Map([
  [CRASH, 'Crash'],
  [RESTART, 'Restart'],
  [FETCH, 'Fetch'],
  [DETECT, 'Detect the crash'],
])

/** Replaces `removed` steps after the first `kept` ones. */
const stepAction = (label: string, kept: number, removed: number, step: Step): Action => ({
  label,
  showsAt: (kept + 1) * STEP_MS,
  apply(scenario) {
    const steps = scheduleOf(scenario)
    return setReplication(scenario, { schedule: formatSchedule(steps.toSpliced(kept, removed, step)) })
  },
})

export const clusterOf: ClusterBuilder = ({ scenario, variant, trace, messages }) => {
  const { question, steps } = partitionInputOf(scenario, variant).partition
  const snapshots = snapshotsOf(question, steps)
  const stepAt = (at: number): number => Math.min(stepOfInstant(at), steps.length)
  const offer = (label: string, step: Step, at: number): Action[] => {
    if (steps.length >= limits.steps) return []
    const words = formatSchedule([step])
    const choice = snapshots[stepAt(at)].choices.find((each) => each.words.split('[')[0] === words)
    return choice && !choice.refusal ? [stepAction(label, stepAt(at), 0, step)] : []
  }
  const node = (name: string, place: ClusterNode['place'], cardAfter: (step: number) => Card): ClusterNode => {
    const cardOf = memoizeByValue(cardAfter)
    return { name, place, cardAt: (at) => cardOf(stepAt(at)), eventAt: () => -1 }
  }
  const producer: ClusterNode = {
    ...node('producer', 'left', (step) => producerCard(outcomesAt(trace, step), question.config.acks)),
    actionsAt: (at) => offer('Send a record', stepOf(PRODUCE), at),
  }
  const controller = node('controller', 'top', (step) => controllerCard(snapshots[step].state))
  const replicas = BROKER_NAMES.map(
    (name, broker): ClusterNode => ({
      ...node(name, 'middle', (step) => replicaCard(snapshots[step].state, outcomesAt(trace, step), broker)),
      actionsAt: (at) => [...stepNames].flatMap(([kind, label]) => offer(label, stepOf(kind, broker), at)),
    }),
  )
  const link = (a: string, b: string): ClusterLink => ({
    ends: [a, b],
    stateAt(at) {
      const { leader = '', up } = snapshots[stepAt(at)].state
      const sender = a === leader ? b : a
      if (![a, b].includes(leader) || !(sender === producer.name || up.includes(sender))) return undefined
      return up.includes(leader)
        ? { state: 'working', tone: 'plain' }
        : { state: 'no response', tone: 'failed', isDashed: true }
    },
  })
  return {
    activities: [],
    nodes: [producer, controller, ...replicas],
    links: BROKER_NAMES.flatMap((a, n) => [producer.name, ...BROKER_NAMES.slice(n + 1)].map((b) => link(b, a))),
    messages: messages.map((message): ClusterMessage => {
      const { at, from, to, isLost } = message
      const isResponse = isReply(message)
      const n = stepOfInstant(at) - 1
      const sentAt = at - FLIGHT / 2 + (isResponse ? FLIGHT : 0)
      const lose = (): Action =>
        stepAction('Lose the response', n, 1, stepOf(FETCH_LOST, trace.subjects[isResponse ? to : from].host))
      return {
        ...message,
        from: trace.subjects[from].name,
        to: trace.subjects[to].name,
        sentAt,
        endsAt: sentAt + FLIGHT,
        lose: kindOf(steps[n]) === FETCH && !isLost ? lose : undefined,
      }
    }),
  }
}
