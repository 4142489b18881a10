// Turns the settings of a real system into those of a scenario. Scenario files, the files of a review or a check, and the
// values in a log all go through `accountFor`.
//
// No setting may disappear silently, so each gets an account. That has its key and value in the scenario, and its fate,
// such as `applied` or `no effect`. Each setting is first judged by itself (bufferOwners.ts, librdkafkaAccounts.ts,
// javaAccounts.ts). This file then settles what depends on the others. For example, a broker has min.insync.replicas=1, and the topic has 2. The
// topic's value is `applied`, and the broker's is `overridden`.
//
// The run uses a setting whose fate is `applied` (as written) or `equivalent` (as the nearest setting of another client).
// An invalid value usually keeps the file from opening. But some settings are "optional": the caller can read the file again
// without them, and they then get the fate `unusable`.

import { CLUSTER_MIN_ISR_KEY, OWN_SESSION_KEY, withoutPrefix } from '../../kafka/settings/consumerKeys.ts'
import { declaredSetting } from '../../kafka/settings/form.ts'
import { settingOf } from '../../kafka/settings/settings.ts'
import type { Component } from '../../kafka/settings/types.ts'
import { withBufferOwner } from './bufferOwners.ts'
import { type Fate, findJavaAccount, readSettingNumber } from './javaAccounts.ts'
import {
  accountForLibrdkafkaSetting,
  type ClientTarget,
  type GivenSetting,
  type LibrdkafkaAccount,
} from './librdkafkaAccounts.ts'

export type { GivenSetting }

/** What has become of the setting `given`. `key` and `value` are as in the scenario. */
export type Account<Given> = Pick<LibrdkafkaAccount, 'isOptional' | 'warning'> & {
  readonly given: Given
  readonly fate: Fate
  readonly key: string
  readonly value: unknown
}

/** The variant that is to get the settings. */
type Target = ClientTarget & {
  readonly kafka: string
  readonly hasConsumers: boolean
  /** Returns whether the run takes an optional setting, or leaves it out (optionalSettings.ts). By default, it takes all. */
  takes?(key: string): boolean
}

const MIN_ISR = 'min.insync.replicas'
const DELIVERY_TIMEOUT = 'delivery.timeout.ms'
const REQUEST_TIMEOUT = 'request.timeout.ms'
const USUAL_LINGER_MS = 5
const USUAL_REQUEST_TIMEOUT_MS = 30_000

/** Returns the accounts of the settings, in their order. A setting that has two effects in the run gets two accounts. */
export function accountFor<Given extends GivenSetting>(settings: readonly Given[], target: Target): Account<Given>[] {
  const separateAccounts = settings.map((given): Account<Given> => {
    const own = withBufferOwner(given, target)
    if (!own) return { given, fate: 'no effect', key: given.key, value: given.value }
    // The first function returns undefined unless it has an answer for a librdkafka client.
    const account = accountForLibrdkafkaSetting(own, target) ?? findJavaAccount(own, target.component, target.kafka)
    return { given, ...account }
  })
  const usedAccounts = separateAccounts.filter(isUsed)
  const accounts = separateAccounts.flatMap((account): Account<Given>[] => {
    const { given, key, value } = account
    const isDropped = isUsed(account) && isOptional(account, usedAccounts, target) && !isTaken(key, target)
    return isDropped ? [{ given, key, value, fate: 'unusable' }] : addSecondEffect(account, target)
  })
  return fitRequestIntoDelivery(markOverridden(accounts, target))
}

/** Returns whether the run has the setting. */
export const isUsed = ({ fate }: Account<unknown>): boolean => fate === 'applied' || fate === 'equivalent'

const isTaken = (key: string, target: Target): boolean => target.takes?.(key) !== false

const isOfServer = ({ roles }: GivenSetting): boolean => roles.includes('broker') || roles.includes('controller')

/**
 * Returns whether a file must still open if the run cannot take this value. That is so if a released version of this program
 * opened it whatever the value was, because it ignored the setting or took that of another section.
 */
function isOptional(
  account: Account<GivenSetting>,
  usedAccounts: readonly Account<GivenSetting>[],
  target: Target,
): boolean {
  // It is a setting of librdkafka that is marked as optional, or it was translated from the name that another client has.
  if (account.isOptional || account.fate === 'equivalent') return true
  // The table of settings says that an earlier version ignored it for this component.
  const { optionalIn } = declaredSetting(account.key)
  if (optionalIn === 'any' || optionalIn === target.component) return true
  // It is from a configuration that serves several roles, such as that of a combined broker and controller.
  if (account.given.roles.length > 1) return true
  // A server and another section both have the setting, as with min.insync.replicas of a broker and of the topic.
  const withSameKey = usedAccounts.filter(({ key }) => key === account.key)
  return withSameKey.length > 1 && withSameKey.some(({ given }) => isOfServer(given))
}

/** Returns the account, followed by a second one if the setting also has another effect. */
function addSecondEffect<Given extends GivenSetting>(account: Account<Given>, target: Target): Account<Given>[] {
  // A broker's broker.session.timeout.ms stays `misplaced` for the session. It is also applied under a key of its own,
  // `broker.broker.session.timeout.ms`, for the broker's heartbeats.
  if (isOwnSession(account, target.component) && isTaken(OWN_SESSION_KEY, target)) {
    return [account, { ...account, fate: 'applied', key: OWN_SESSION_KEY }]
  }
  // A server's min.insync.replicas also applies to the topic in which consumers commit their offsets. The scenario has that
  // value under `broker.min.insync.replicas`.
  const isMinIsrOfServer = account.key === MIN_ISR && isUsed(account) && isOfServer(account.given)
  if (isMinIsrOfServer && target.hasConsumers) return [account, { ...account, key: CLUSTER_MIN_ISR_KEY }]
  return [account]
}

/**
 * Returns whether this is broker.session.timeout.ms in the configuration of a broker. Only the controller's value sets the
 * session, but the broker's own value can set the timeout of its heartbeats.
 */
export function isOwnSession({ given, fate, key }: Account<GivenSetting>, component: Component): boolean {
  if (component !== 'cluster' || fate !== 'misplaced') return false
  return key === withoutPrefix(OWN_SESSION_KEY) && isOfServer(given)
}

/** Leaves one account in use for each key: that with the highest precedence, and of equal ones the last. */
function markOverridden<Given extends GivenSetting>(accounts: Account<Given>[], target: Target): Account<Given>[] {
  const winners = new Map<string, Account<Given>>()
  for (const account of accounts.filter(isUsed)) {
    const rival = winners.get(account.key)
    const wins = !rival || precedenceOf(account, target) >= precedenceOf(rival, target)
    if (wins) winners.set(account.key, account)
  }
  return accounts.map((account) => {
    const isOverridden = isUsed(account) && winners.get(account.key) !== account
    return isOverridden ? { ...account, fate: 'overridden' } : account
  })
}

/**
 * Returns the rank of an account among those with the same key. The highest wins:
 *
 *   2   It is not from a server. For example, a topic overrides the default of its brokers.
 *   1   It is from the server that acts on the setting. That is the controller, except for min.insync.replicas without ELR.
 *   0   It is from another server.
 */
function precedenceOf({ given, key }: Account<GivenSetting>, { kafka }: Target): number {
  if (!isOfServer(given)) return 2
  const isAppliedByBroker = withoutPrefix(key) === MIN_ISR && !controllerSetsMinIsr(kafka)
  const decidingRole = isAppliedByBroker ? 'broker' : 'controller'
  return given.roles.includes(decidingRole) ? 1 : 0
}

/**
 * Returns whether the controller of a new cluster stores its own minimum for all brokers, as it does with eligible
 * leader replicas (ELR, ConfigurationControlManager.maybeGenerateElrSafetyRecords).
 */
export const controllerSetsMinIsr = (kafka: string): boolean =>
  settingOf(kafka, 'eligible.leader.replicas.version', 'cluster')?.default === '1'

/**
 * Shortens the request timeout of a Java producer that is given the settings of librdkafka. In librdkafka, a request ends
 * when its records time out. The Java producer instead refuses to start if the request timeout is too long for them. So with
 * message.timeout.ms=10000 and a linger of 5 ms, the request timeout becomes 9995 ms.
 */
function fitRequestIntoDelivery<Given extends GivenSetting>(accounts: Account<Given>[]): Account<Given>[] {
  const findUsed = (key: string): Account<Given> | undefined =>
    accounts.find((account) => isUsed(account) && account.key === key)
  const delivery = findUsed(DELIVERY_TIMEOUT)
  if (!delivery) return accounts
  const isFromLibrdkafka = delivery.fate === 'equivalent' || delivery.given.isLibrdkafka
  if (!isFromLibrdkafka) return accounts

  const linger = findUsed('linger.ms')
  const request = findUsed(REQUEST_TIMEOUT)
  const lingerMs = linger ? readSettingNumber(linger) : USUAL_LINGER_MS
  const requestMs = request ? readSettingNumber(request) : USUAL_REQUEST_TIMEOUT_MS
  const maxRequestMs = readSettingNumber(delivery) - lingerMs
  const mustShorten = maxRequestMs > 0 && maxRequestMs < requestMs
  if (!mustShorten) return accounts

  // The shorter request timeout follows from the delivery timeout, so its account names that as the given setting.
  const otherAccounts = accounts.filter((account) => account !== request)
  return [...otherAccounts, { ...delivery, fate: 'equivalent', key: REQUEST_TIMEOUT, value: maxRequestMs }]
}

type ClusterLayout = { combinedNodes?: boolean; controllers?: number }

/** Returns what the settings of a server say about its cluster: whether the brokers are controllers too, and how many controllers vote. */
export function readClusterLayout(valueFor: (key: string) => unknown): ClusterLayout {
  const layout: ClusterLayout = {}
  const roles = String(valueFor('process.roles') ?? '')
  if (roles !== '') layout.combinedNodes = roles.includes('broker') && roles.includes('controller')
  // Each voter has one `@`, as in `1@host:9093`.
  const voters = String(valueFor('controller.quorum.voters')).match(/@/g)
  if (voters) layout.controllers = voters.length
  return layout
}
