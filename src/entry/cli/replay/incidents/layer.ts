// Replays the layer incident-real: real clients against a real broker. The random numbers are unknown, so a case passes
// if enough seeds match.

import { clientReleases, listedRelease } from '../../../../base/kafka/releases.ts'
import type { Difference, Layer, NotBuilt, Recording } from '../recording.ts'
import { integerAtLeast, object, satisfying, text } from '../shape.ts'
import { calls } from './calls.ts'
import { type Incident, type IncidentKind, releaseOf } from './incident.ts'
import { pipelining } from './pipelining.ts'
import { slowBroker } from './slowBroker.ts'

const SEEDS = 20
const MATCHES_NEEDED = 10

/** The kinds that are simulated. A case of any other kind is set aside. */
export const incidentKinds: ReadonlyMap<string, IncidentKind> = new Map([
  ['pipelining', pipelining()],
  ['slow-broker', slowBroker()],
  ...[
    'blocked-sends',
    'idle-connection',
    'missing-topic',
    'no-coordinator',
    'tls-mismatch',
    'wrong-advertised-address',
  ].map((kind) => [kind, calls] as const),
])

const clientRelease = satisfying(
  (variant) =>
    String(variant).startsWith('client-') && listedRelease(clientReleases, releaseOf(String(variant))) !== undefined,
  'a client release such as client-3.9.1',
)

const anyIncident = object({ kind: text, variant: clientRelease, toleranceMs: integerAtLeast(0) })

export const incidentLayer: Layer = {
  unreadable: (recording) =>
    anyIncident(recording, '') ?? incidentKinds.get((recording as Incident).kind)?.shape(recording, ''),
  replay: (recording) => replayIncident(recording, incidentKinds.get((recording as Incident).kind)),
}

/** Replays a valid case as the given kind. If too few seeds match, returns the difference of the first that does not. */
export function replayIncident(
  recording: Recording,
  kind: IncidentKind | undefined,
): Difference | NotBuilt | undefined {
  const incident = recording as Incident
  if (!kind) return { what: 'not built', reason: `the kind ${incident.kind} is not modeled` }
  const leftOut = kind.leftOut?.(incident)
  if (leftOut) return { what: 'not built', reason: `${leftOut} is not modeled` }
  const differences = Array.from({ length: SEEDS }, (_, n) => kind.compare(incident, n + 1) ?? []).flat()
  return SEEDS - differences.length >= MATCHES_NEEDED ? undefined : differences[0]
}
