// Types that describe what is simulated and what is left out.

export type ModeledFact = {
  readonly title: string
  readonly models: string
  readonly leavesOut: string
  readonly held: EvidenceKind
}

/** What a part of the simulation is verified against. */
export type EvidenceKind =
  | 'recordings of NetworkClient'
  | 'recordings of the Sender'
  | 'recordings of KafkaRaftClient'
  | 'recordings of librdkafka'
  | 'real calls'
  | 'real incidents'
  | 'real groups'
  | 'real failovers'
  | 'real lost Fetches'
  | 'real steady quorums'
  | 'schedules of two models'
  | 'schedules of real brokers'
  | 'searches of two models'
  | 'measured attempts'
  | 'tables'
