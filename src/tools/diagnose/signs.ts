// Words in or next to a message that speak for a cause, or rule one out. causeLines.ts has those that count anywhere.

import type { CauseLine } from './causeLines.ts'
import type { CauseId } from './causes.ts'
import type { ClientFact } from './facts.ts'

export type Sign = {
  readonly pattern: RegExp
  /** It follows "The message that starts in line 7 shows", and quotes nothing that can be a name. */
  readonly words: string
  /** It rules out causes for this message, and makes them unlikely for the others. */
  readonly shows?: ClientFact
  /** The client fails at a bootstrap server, whatever another one in the log has reached. */
  readonly isOfBootstrap?: true
  readonly supports?: readonly CauseId[]
  /** A cause that the message does not list. It is added if it acts like one that is listed. */
  readonly adds?: CauseId
  /** Only for the message that has the words. A log can cover several failures. */
  readonly rulesOut?: readonly CauseId[]
  /** These stay possible, but move down. */
  readonly against?: CauseLine['against']
}

/** The calls of KafkaAdminClient that only the active controller can complete. */
const OF_CONTROLLER =
  '(?:(?:create|delete)(?:Topics|Acls)|createPartitions|(?:incrementalAlter|alter)Configs|alterClientQuotas|alterUserScramCredentials|(?:alter|list)PartitionReassignments|electLeaders|updateFeatures|unregisterBroker|describeMetadataQuorum|(?:add|remove)RaftVoter)'
/** A broker responds to these from its own state. */
const OF_BROKER =
  '(?:listTopics|listNodes|listOffsets|describe(?:Topic|Cluster|Configs|Acls|LogDirs|Producers)|(?:list|describe)(?:Consumer)?Group)'

const HAS_READ = 'a commit of an offset above 0, so the consumer has most likely read records before'

const ofBootstrap =
  /\/bootstrap: |node_id=bootstrap|seed[_ ](?:\d|broker)|from broker -1|Unable connect to "|(?:to|from) node -\d|\(id: -\d/

// biome-ignore format: a sign is one line.
export const signs: readonly Sign[] = [
  { pattern: /certificate.verify.failed|x509: |PKIX path|self.signed cert|(?<!require )SASL authentication|(?<!\(1\) )Authentication ?fail/i, words: 'an error about a certificate or a login', supports: ['credentials'], rulesOut: ['empty-proxy'] },
  { pattern: /certificate.verify.failed|x509: cert|PKIX path|self.signed cert/i, words: 'a certificate error, so both sides use TLS', rulesOut: ['tls', 'other-service', 'versions'] },
  { pattern: /last error was Local: Broker transport failure/, words: 'a failed connection to the coordinator, which the consumer has noticed', supports: ['broker-down'] },
  { pattern: /last error was Broker: Group rebalance in progress/, words: 'that the coordinator answered the last heartbeat with “rebalance in progress”', supports: ['rebalance-waits'], adds: 'rebalance-waits' },
  { pattern: /last error was Broker: /, words: 'that a broker answered a heartbeat with an error', against: { excludes: ['consumer-paused', 'frozen-process', 'broker-paused', 'firewall'], excluded: 'A pause or a lost network' } },
  { pattern: /does not support METADATA\b/, words: 'a node that does not support Metadata requests, although every broker supports them', adds: 'controller-port', supports: ['controller-port'] },
  { pattern: /\brebalanc(?:e|ing)\b/, words: 'a rebalance next to the error', supports: ['long-rebalance'] },
  { pattern: /PLAINTEXT broker listener|to a SSL listener|expecting TLS|tls alert|secure TLS connection|\[SSL: [UW]/, words: 'a sign of a TLS problem', supports: ['tls'] },
  { pattern: ofBootstrap, words: 'a bootstrap address', isOfBootstrap: true, rulesOut: ['advertised', 'follower', 'too-fast', 'old-address'] },
  { pattern: /(?:\d\/\d+|GroupCoordinator: \S+): (?:Connect to|Failed to resolve)|node_id=\d.*(?:ECONNREFUSED|returned error)|to node with id \d|broker[: ]+\d+(?:,| while).*dial tcp/, words: 'the ID of the failing node, so the client got its address from a broker’s metadata', supports: ['advertised'], shows: 'response' },
  { pattern: /to node \+?\d+ \((?:localhost)?\/127\./, words: 'a loopback address for a broker', rulesOut: ['old-address'] },
  { pattern: /from node \+?\d+ due to socket/, words: 'a node ID that the client got from a broker’s metadata', shows: 'response' },
  { pattern: /reset by peer|ECONNRESET/, words: 'a reset of an open connection', supports: ['broker-down'], rulesOut: ['idle-closed'] },
  { pattern: /Disconnected.{0,80}\(after (?:599|60\d)\d{3}ms in state UP/, words: 'a disconnect after 10 min, which is the default idle limit of a broker', supports: ['idle-closed'] },
  { pattern: /(?:[2-9]|\d\d)\d{3}ms in state UP|\d\/\d+: Receive failed: Disconnected$|node_id=\d|Node \d+ connection failed|producer\/broker\/|\)\.Produce/, words: 'that the client got past its bootstrap connection', shows: 'response' },
  { pattern: /\d\/\d+: .{0,120}in state UP|(?:Produce|Fetch)Request in flight|error reading partition .{1,300} at offset/, words: 'a connection that had been working', shows: 'work' },
  { pattern: /Timed out \d{2,} in-flight|\d{2,} request\(s\) timed out/, words: 'many requests in flight', supports: ['too-fast'], rulesOut: ['idle-dropped'] },
  { pattern: /log truncation is not allowed/, words: 'that the replica refuses to truncate its log, so unclean elections are off', rulesOut: ['unclean-election'] },
  { pattern: /Response without match/, words: '“Response without match”, so the broker responds late', supports: ['too-fast', 'broker-paused'], rulesOut: ['idle-dropped', 'firewall'] },
  { pattern: /ProduceRequest in flight \(after \d{1,3}ms/, words: 'a request that timed out within 1 s, so its records had waited in the queue', supports: ['too-fast'] },
  { pattern: /\b\d request\(s\) timed out.{0,80}\(after (?:3[6-9]\d{5}|[4-9]\d{6}|\d{8,})ms in state UP/, words: 'that only a few requests timed out, on a connection that had been open for 1 h or more', supports: ['idle-dropped'], against: { excludes: ['too-fast'], excluded: 'A producer that sends too fast' } },
  { pattern: /\.servicebus\.windows\.net\b/, words: 'a host of Azure Event Hubs, where idle connections are dropped', supports: ['idle-dropped'] },
  { pattern: /__consumer_offsets-\d+ is \[|min\.isr .*__consumer_offsets/, words: 'a write to the offsets topic', rulesOut: ['min-isr'] },
  { pattern: /flush outstanding \d messages/, words: 'few outstanding records', rulesOut: ['too-fast'] },
  { pattern: /callName=(?!fetchMetadata).*after (?:[2-9]|\d{2,}) attempt/, words: 'several attempts, so the client had metadata', supports: ['broker-down'], shows: 'response' },
  { pattern: /Call: fetchMetadata|callName=fetchMetadata/, words: 'the client’s own metadata call', rulesOut: ['no-majority'] },
  { pattern: /\/bootstrap: (?:Disconnected|Receive failed).{0,160}after 1?\d{1,3}ms in state UP|is (?:SASL|TLS) missing/, words: 'that a connection closed during its first requests', supports: ['tls'] },
  { pattern: /preceeding blocking JoinGroupRequest/, words: 'a request that waited behind a JoinGroup', supports: ['long-rebalance'] },
  { pattern: /ipv6#\[::1\]|(?:ECONNREFUSED |IPv6 \('|host=localhost\/|dial tcp \[)::1\b/, words: 'the IPv6 address of localhost', supports: ['ipv6-localhost'] },
  { pattern: /[a-z][\w-]{0,62}(?<!:[\da-f]{1,4}):\d{2,5}(?:\/\w+)?: Connect to ipv6#\[(?!::1\])|host=[\w.-]+\/[\da-f]{4}:[\da-f]{0,4}:.{0,80}returned error|IPv6 \('[\da-f]{4}:.{0,80}returned error/, words: 'a failure at the IPv6 address of a name', supports: ['ipv6-route'], adds: 'ipv6-route' },
  { pattern: /Connect to ipv4#|IPv4 \('.{0,80}returned error/, words: 'a failure with IPv4 too', rulesOut: ['ipv6-route'] },
  { pattern: /ipv4#127\.|ECONNREFUSED 127\.|IPv4 \('127\.|dial tcp 127\./, words: 'a failure with IPv4 too', rulesOut: ['ipv6-localhost'] },
  { pattern: /sasl_\w+:\/\/.{0,200}Disconnected.{0,160}\(after (?:36[01]|432[01])\d{4}ms in state UP/, words: 'a disconnect of a SASL connection after 1 h or 12 h, which are usual lengths of a session', supports: ['no-reauthentication'] },
  { pattern: new RegExp(`Cancelled ${OF_CONTROLLER} request with`), words: 'a call that needs the controller, and was sent to a broker that had accepted the connection', supports: ['no-majority'] },
  { pattern: new RegExp(`Cancelled ${OF_BROKER}`), words: 'a call that needs no controller', rulesOut: ['no-majority', 'controller-paused'] },
  { pattern: /(?:Call: |callName=)\w+(?:\(api=(?!METADATA|FIND_COORDINATOR)| on broker \d)/, words: 'the second step of a call, so a broker has already told the client who the leader or the coordinator is', supports: ['advertised', 'broker-down'], rulesOut: ['no-majority'], shows: 'response' },
  { pattern: /committing offsets .*OffsetAndMetadata\{offset=[1-9]|Waiting for coordinator.*\[\d+\]@[1-9]/, words: HAS_READ, supports: ['broker-down'] },
  { pattern: /OffsetAndMetadata[{(]offset=[1-9]|[Cc]ommit.*\[\d+\]@[1-9]/, words: HAS_READ, shows: 'work', against: { excludes: ['no-coordinator'], excluded: 'A missing offsets topic' } },
]

export const describeSign = (line: number, words: string): string =>
  `The message that starts in line ${line} shows ${words}.`
