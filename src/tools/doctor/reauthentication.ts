// The limits of SASL sessions and of the refresh of a login. No lab simulates them, and no fix changes a security setting.

import type { Entry, Section } from '../../analysis/configFiles/types.ts'
import { formatPreciseDuration } from '../../base/core/text/duration.ts'
import { code } from '../../base/core/text/richText.ts'
import { compareVersions } from '../../base/kafka/versions.ts'
import type { CheckTexts } from './check.ts'
import type { ReportedFinding, SettingLine } from './report.ts'

/** A broker also takes it with the prefix of a listener and a mechanism. */
const SESSION = /(?:^|\.)connections\.max\.reauth\.ms$/

/** SaslConfigs.addClientSaslSupport. The broker's definitions have no ranges. */
const refreshRanges: ReadonlyMap<string, readonly [min: number, max: number, usual: number]> = new Map([
  ['sasl.login.refresh.window.factor', [0.5, 1, 0.8]],
  ['sasl.login.refresh.window.jitter', [0, 0.25, 0.05]],
  ['sasl.login.refresh.min.period.seconds', [0, 900, 60]],
  ['sasl.login.refresh.buffer.seconds', [0, 3600, 300]],
])

/** KafkaChannel.maybeBeginServerReauthentication allows 1 re-authentication a second on a connection. */
const SHORTEST_SESSION = 1000
const SHORT_SESSION = 60_000

const noRun = 'SASL logins and re-authentication are not simulated.'

export const loginRefreshTexts: CheckTexts = {
  id: 'login-refresh',
  title: 'Refresh of the login',
  problem: 'Kafka rejects a setting for the refresh of the login',
  rule: 'A client validates the settings for the refresh of its token, even if it uses no token.',
  source: 'SaslConfigs.addClientSaslSupport',
}

function refreshFinding({ key, value, line, hidden }: Entry): ReportedFinding[] {
  const [min, max] = refreshRanges.get(key) ?? []
  if (hidden || min === undefined || max === undefined || !(Number(value) < min || Number(value) > max)) return []
  return [
    {
      ...loginRefreshTexts,
      severity: 'broken',
      keys: [key],
      line,
      sentence: [code(`${key}=${value}`), ` fails with ConfigException. It must be between ${min} and ${max}.`],
      noRun,
    },
  ]
}

export const saslSessionTexts: CheckTexts = {
  id: 'sasl-session',
  title: 'Length of a SASL session',
  problem: 'SASL sessions end too soon',
  rule: 'The broker closes a connection that is used after its SASL session has ended, unless the client authenticates again.',
  source: 'KIP-368',
}

function sessionFinding({ key, value, line }: Entry): ReportedFinding[] {
  const session = Number(value)
  if (!SESSION.test(key) || !(session > 0 && session < SHORT_SESSION)) return []
  const effect =
    session <= SHORTEST_SESSION
      ? 'A connection may authenticate again only once a second, so the broker closes connections that are in use.'
      : 'Each client must authenticate again this often on each connection, and cannot send other requests meanwhile. The broker disconnects a client that cannot authenticate again.'
  return [
    {
      ...saslSessionTexts,
      severity: session <= SHORTEST_SESSION ? 'risky' : 'notable',
      keys: [key],
      line,
      sentence: [code(`${key}=${value}`), ` ends a SASL session after ${formatPreciseDuration(session)}. ${effect}`],
      noRun,
    },
  ]
}

/** For the Java clients and brokers. A release without one of these settings ignores it. */
export function reauthenticationFindings({ component, entries }: Section, kafka: string): ReportedFinding[] {
  if (component === 'broker') return compareVersions(kafka, '2.2') >= 0 ? entries.flatMap(sessionFinding) : []
  const isClient = ['producer', 'consumer', 'admin'].includes(component)
  return isClient && compareVersions(kafka, '2.0') >= 0 ? entries.flatMap(refreshFinding) : []
}

/** A log lists the defaults too, and those do not count. */
export const usesReauthentication = ({ entries }: Section): boolean =>
  entries.some(({ key, value, hidden }) => {
    const usual = SESSION.test(key) ? 0 : refreshRanges.get(key)?.[2]
    return usual !== undefined && (hidden || Number(value) !== usual)
  })

/** Kafka's recorded validation lacks some of these settings, so their lines would say that they are not checked. */
export const withSaslFindings = (lines: readonly SettingLine[], findings: readonly ReportedFinding[]): SettingLine[] =>
  lines.map((line) => {
    const id = findings.find(({ keys }) => keys[0] === line.key)?.id
    if (id === 'login-refresh') return { ...line, status: 'rejected', says: 'It is outside its range.' }
    return id === 'sasl-session' ? { ...line, status: 'accepted' } : line
  })
