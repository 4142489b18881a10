// The client libraries that a variant can run. Its `kafka` is the release of the brokers, and of each Java client.

import { newestLibrdkafka } from './librdkafka/versions.ts'
import { releaseById, releaseName } from './releases.ts'

export const clients = ['java', 'librdkafka'] as const
export type Client = (typeof clients)[number]

export const clientRoles = ['producer', 'consumers'] as const
export type ClientRole = (typeof clientRoles)[number]

/** A role without an entry has the Java client. */
export type Clients = { readonly [role in ClientRole]?: Client }

/** The part of a variant that decides which settings exist. */
export type ClientChoice = { readonly kafka: string; readonly clients?: Clients | undefined }

export const usesLibrdkafka = (variant: Pick<ClientChoice, 'clients'>, role: ClientRole): boolean =>
  variant.clients?.[role] === 'librdkafka'

/** The simulated version, such as `librdkafka 2.16`. */
export const LIBRDKAFKA_NAME = `librdkafka ${newestLibrdkafka.replace(/\.0$/, '')}`

/** `librdkafka 2.16` or `Java 4.3`. A draft has its own name. */
export function clientNameOf(variant: ClientChoice, role: ClientRole): string {
  if (usesLibrdkafka(variant, role)) return LIBRDKAFKA_NAME
  return releaseById(variant.kafka)?.draft ? releaseName(variant.kafka) : `Java ${variant.kafka}`
}
