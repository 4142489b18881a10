// Lines that name a cause or show a working connection. They count wherever they are in the text, and whoever wrote them.

import type { CauseId } from './causes.ts'
import type { ClientFact } from './facts.ts'
import { COORDINATOR_ID } from './java/nodeIds.ts'
import type { EventId } from './logEvents.ts'
import { CONNECTED_KEYWORDS } from './order/nodeLines.ts'

export type CauseLine = {
  /** Fixed parts of the line, separated by `|`. */
  readonly keywords: string
  /** It is tried on the text around the keyword. */
  readonly pattern?: RegExp
  /** It follows "Line 7 shows", and quotes nothing that can be a name. */
  readonly words: string
  readonly names?: readonly CauseId[]
  /** A client that has worked before outweighs it. For example, a broker's line can be about any client. */
  readonly isWeak?: true
  /** It explains another line that names a cause, so it counts twice. */
  readonly isDecisive?: true
  /** It counts only if a client has come this far. Otherwise the setup can be at fault. */
  readonly needs?: ClientFact
  /** It counts only before the first line of a message with one of these events. */
  readonly precedes?: readonly EventId[]
  /** What it tells about the addresses that the brokers advertise. */
  readonly address?: 'loopback fails' | 'coordinator is remote' | 'coordinator works' | 'coordinator fails'
  /** Any software can print it, so it does not count in a line about another system. */
  readonly isGeneric?: true
  readonly shows?: ClientFact
  /** The causes that it excludes, and the same in a few words, as in an `Inference`. */
  readonly against?: { readonly excludes: readonly CauseId[]; readonly excluded: string }
  /** A broker's registration has succeeded. */
  readonly isRegistration?: true
}

const RESPONSE_SIZE =
  'Invalid response size|InvalidReceiveError: Invalid frame length|invalid large response size|decoding packet: message of length'
const FAILED_LOOKUP =
  "UnknownHostException|UnresolvedAddressException|Name or service not known|nodename nor servname|failure in name resolution|DNS lookup failed|DNS resolution failed|Failed to resolve '|ENOTFOUND|EAI_AGAIN|no such host|No such host"

// biome-ignore format: a row is one line.
export const causeLines: readonly CauseLine[] = [
  { keywords: FAILED_LOOKUP, words: 'a failed lookup of a host name', names: ['dns'], isGeneric: true },
  { keywords: `${FAILED_LOOKUP}|server misbehaving|resolve address`, pattern: /(?:lookup|Exception:|resolve|address:|ENOTFOUND|EAI_AGAIN|failed for|connect to) ['"]?[\da-f]{12}(?![\w.-])/, words: 'a failed lookup of a name that looks like a container ID. A broker in a container advertises that ID by default', names: ['advertised'], isDecisive: true, isGeneric: true },
  { keywords: FAILED_LOOKUP, pattern: /(?:\d\/\d+|GroupCoordinator: \S+): Failed to resolve|node_id=\d|to node with id \d|broker[:= ]+\d+(?:,| while| err).*dial tcp|\)\.(?:Produce|Fetch): dial tcp/, words: 'a failed lookup of a name that a broker advertises', names: ['advertised'], isDecisive: true, isWeak: true },
  { keywords: 'Error connecting to node', pattern: /clientId=.*to node \S+ \(id: \+?\d/, words: 'a failed connection to an address that a broker advertises', names: ['advertised'], isWeak: true, shows: 'response' },
  { keywords: 'could not be established', pattern: /to node \+?\d+ \([\w.-]*\/(?:127\.|\[?0:0:0:0:0:0:0:1)/, words: 'a loopback address for a broker', names: ['advertised'], address: 'loopback fails', isWeak: true },
  { keywords: 'could not be established', pattern: /to node -\d+ \([\w.-]*\/(?:127\.|\[?0:0:0:0:0:0:0:1)/, words: 'a loopback address as a bootstrap server. In a container, that address is the container itself', names: ['bootstrap', 'default-address'], isWeak: true },
  { keywords: 'could not be established', pattern: /clientId=.*to node \+?\d/, words: 'a failed connection to a broker, in a cluster that has worked before', names: ['broker-down'], needs: 'work' },
  { keywords: 'PKIX path|unable to find valid certification|No subject alternative|No name matching|certificate verify failed|CERTIFICATE_VERIFY_FAILED|x509: cert|self signed cert|self-signed cert', words: 'that a process cannot verify the other side’s certificate', names: ['credentials'], isGeneric: true },
  { keywords: 'CertificateExpired|bad_certificate|certificate_unknown|certificate_required', words: 'a rejected or missing certificate', names: ['credentials'], isGeneric: true },
  { keywords: 'nvalid username or password|due to invalid credentials|SASL Authentication failed', pattern: /^(?!.*(?:with brokers older|terminated during auth|following reasons|re-?auth|too short|Access denied|Too many connects|token|GSSAPI|OAUTHBEARER))/i, words: 'a rejected login', names: ['wrong-credentials'], isGeneric: true },
  { keywords: 'SSL handshake failed', pattern: /Failed authentication with/, words: 'a failed TLS handshake', names: ['tls', 'credentials'], isWeak: true },
  { keywords: 'during SASL handshake', pattern: /Unexpected Kafka request/, words: 'that a client without SASL connected to a broker that requires it', names: ['client-without-sasl'], isWeak: true },
  { keywords: 'Unsupported SASL mechanism|not enabled in the server', words: 'a SASL mechanism that the listener does not have', names: ['mechanism-not-enabled'] },
  { keywords: 'Session too short', words: 'credentials that are about to expire', names: ['expiring-credentials'] },
  { keywords: 'Cannot change principals during', words: 'a changed principal', names: ['changed-principal'] },
  { keywords: 'Disconnecting expired channel', words: 'the end of a SASL session', names: ['no-reauthentication'] },
  { keywords: 'for the transactions state topic', words: 'too few brokers for the transaction log', names: ['transaction-log'] },
  { keywords: 'Completed rollback of ongoing transaction', words: 'a transaction that timed out', names: ['long-transaction'] },
  { keywords: 'plaintext connection?|wrong version number|WRONG_VERSION_NUMBER|does not look like a TLS handshake', words: 'plain text where TLS was expected', names: ['tls'], isGeneric: true },
  // The first bytes of a TLS record, 0x1503 or 0x1603, read as the size of a request or a response.
  { keywords: `Invalid receive (size|${RESPONSE_SIZE}`, pattern: /(?:size|length:?) (?:= )?(?:352[45]|369[23])\d{5}\b/, words: 'a message size that is really the first bytes of TLS data', names: ['tls'], isWeak: true },
  // "GET ", "POST" and "HTTP".
  { keywords: `Invalid receive (size|${RESPONSE_SIZE}`, pattern: /(?:size|length:?) (?:= )?(?:1195725856|1347375956|1213486160)/, words: 'a message size that is really the first bytes of an HTTP message', names: ['other-service'], isWeak: true },
  { keywords: 'Invalid receive (size', pattern: /size = (?!352[45]\d{5} |369[23]\d{5} )\d{1,9} larger/, words: 'a request above the size limit, or bytes of another protocol', names: ['too-large'] },
  { keywords: RESPONSE_SIZE, pattern: /(?:size|length:?) (?:\d{4,8}|[12]\d{8})\b/, words: 'that the client rejected a response whose size is realistic', names: ['large-response'] },
  { keywords: 'TOPIC_AUTHORIZATION_FAILED|GROUP_AUTHORIZATION_FAILED|TopicAuthorization|GroupAuthorization|Not authorized to access|opic authorization failed|roup authorization failed|is Denied Operation|is Denied operation', pattern: /^(?!.*resource = (?:TransactionalId|Cluster))/, words: 'that access was denied', names: ['no-access'], shows: 'response' },
  { keywords: 'CLUSTER_AUTHORIZATION_FAILED|ClusterAuthorization|luster authorization failed|is Denied Operation|is Denied operation', pattern: /CLUSTER_AUTH|luster ?[aA]uth|resource = Cluster/, words: 'a denied operation on the cluster', names: ['cluster-acl'], shows: 'response' },
  { keywords: 'UNKNOWN_TOPIC_OR_PART|UnknownTopicOrPartition|Unknown topic or partition|does not host this topic', words: 'that a broker does not know a topic or partition', names: ['no-topic'], isWeak: true, shows: 'response' },
  { keywords: 'INVALID_TOPIC_EXCEPTION|InvalidTopicException', words: 'a rejected topic name', names: ['invalid-topic'], shows: 'response' },
  { keywords: 'NOT_ENOUGH_REPLICAS|NotEnoughReplicas|Not enough in-sync replicas|insufficient to satisfy the min.isr', pattern: /^(?!.*(?:AFTER_APPEND|AfterAppend|__consumer_offsets|__transaction_state))/, words: 'a write that was rejected because too few replicas were in sync', names: ['min-isr'], shows: 'work' },
  { keywords: 'insufficient to satisfy the min.isr|below required minimum', pattern: /__consumer_offsets/, words: 'too few replicas in sync for the offsets topic', names: ['offsets-min-isr'] },
  { keywords: 'does not meet the required replication factor|INVALID_REPLICATION_FACTOR|InvalidReplicationFactor', pattern: /offsets topic|__consumer_offsets/, words: 'too few brokers for the offsets topic', names: ['no-coordinator'] },
  { keywords: 'without a matching listener', words: 'a leader without the listener that the client uses', names: ['no-leader', 'advertised'], shows: 'response' },
  { keywords: 'UnsupportedVersionException|UNSUPPORTED_VERSION|Error getting request for apiKey', pattern: /^(?!.*(?:API_VERSIONS|ApiVersions|TELEMETRY|support METADATA\b|Unable to register))/, words: 'an error about an unsupported version', names: ['versions'] },
  { keywords: 'onsumer poll timeout has expired|maximum poll interval (', pattern: /^(?!.*\[Worker )/, words: 'an expired poll interval', names: ['slow-batch', 'application-hangs'] },
  { keywords: 'Exception in thread |Task exception was never retrieved|ncaught exception in thread', words: 'an exception that ended a thread or a task', names: ['polling-ended'], precedes: ['poll-timeout'], isDecisive: true },
  { keywords: 'Error: OUT_OF_ORDER_SEQUENCE', words: 'a retry because of a wrong sequence number, before a batch expires', names: ['batch-overtaken'], precedes: ['expiring'], shows: 'work' },
  { keywords: 'Rebootstrapping with', pattern: /^(?!.*\[(?:Consumer|AdminClient) )/, words: 'that a client which knew a broker went back to its bootstrap servers', names: ['metadata-dropped'], needs: 'response', precedes: ['topic-not-in-metadata'] },
  { keywords: "UNCLEAN partition change|using an unclean election|There's potential data loss", words: 'an unclean election', names: ['unclean-election'] },
  { keywords: 'from the majority of the voters', words: 'a controller that has lost contact with a majority', names: ['no-majority'] },
  { keywords: ' disconnected.', pattern: /clientId=.*Node \+?\d+ disconnected/, words: 'a node ID that the client got from a broker’s metadata', shows: 'response' },
  // The lines of kafka-producer-perf-test, of kafka-verifiable-producer, and usual ones of a delivery callback.
  { keywords: ' records sent, |producer_send_success|essage delivered to|elivered message to|Produced record to|Produced event to|ent message', pattern: /[1-9]\d* records sent, [\d.,]+ records\/sec|send_success|(?:elivered|Produced) .*(?:\[\d+\]|to topic)|ent message.*offset\W{1,3}(?<!-)\d/, words: 'acknowledged records', shows: 'work' },
  { keywords: ' records sent, ', pattern: /records sent, \d{3,}[.,]\d+ records\/sec/, words: 'a load test with at least 100 records per second', against: { excludes: ['idle-dropped', 'idle-closed'], excluded: 'An idle connection' } },
  { keywords: 'Discovered group coordinator|Discovered coordinator', pattern: /coordinator (?!localhost|127\.)[a-z\d][\w.-]*:\d+ /i, words: 'a coordinator on another host', address: 'coordinator is remote' },
  { keywords: 'could not be established|Error connecting to node', pattern: new RegExp(`(?:node|id:) ${COORDINATOR_ID}`), words: 'a failed connection to a coordinator', address: 'coordinator fails' },
  { keywords: 'Starting controlled shutdown|Beginning controlled shutdown', words: 'the shutdown of a broker', names: ['broker-down'] },
  { keywords: 'No space left on device|KafkaStorageException|KAFKA_STORAGE_ERROR', words: 'a disk error', names: ['disk'], isGeneric: true },
  { keywords: 'Too many open files', words: 'that a process has run out of file descriptors', names: ['open-files'] },
  { keywords: 'MemoryPool$1.tryAllocate', words: 'that there was not enough memory for a received message. The size of that message may really be the first bytes of TLS data', names: ['tls'], isWeak: true },
  { keywords: 'OutOfMemoryError', words: 'that a process has run out of memory', names: ['memory'] },
  { keywords: 'Cluster ID: |=LEADER_NOT_AVAILABLE', pattern: /^(?!.*Cluster ID: null)/, words: 'a response of a broker', shows: 'response' },
  { keywords: 'Successfully authenticated with|SASL authentication successful|SASL authentication succeeded|Authenticated as ', words: 'a successful login', shows: 'login' },
  { keywords: 'Discovered group coordinator|Discovered coordinator|GroupCoordinator: ', words: 'the address of a coordinator', shows: 'coordinator' },
  { keywords: 'Processed a total of', pattern: /total of [1-9]/, words: 'records that the console consumer has read', names: ['tool-timeout'], shows: 'work' },
  { keywords: 'etwork is unreachable|ENETUNREACH|annot assign requested address|EADDRNOTAVAIL', pattern: /ipv6#|\b[\da-f]{4}:[\da-f]{0,4}:[\da-f:]+/, words: 'an IPv6 address that the host cannot reach', names: ['ipv6-route'], isDecisive: true },
  { keywords: 'Successfully joined group|Successfully synced group|Revoke previously assigned|Lost previously assigned|Setting offset for partition', words: 'a consumer that has reached its coordinator', shows: 'work', address: 'coordinator works' },
  { keywords: 'Resetting offset for partition', words: 'a consumer that has reached a broker', shows: 'work' },
  // The row only makes the reader pass the line on to order/nodeHistory.ts.
  { keywords: CONNECTED_KEYWORDS, words: 'a connection to a node' },
  { keywords: 'is throttled for|throttle time: |Response throttled |throttled by broker (|broker is throttling us in', pattern: /node [-+]?\d+ is throttled|ms, throttle time: [1-9]\d{2}|Response\w* throttled|throttling us/, words: 'that a broker delays the client because of a quota', names: ['quota'] },
  { keywords: 'because the controller returned error', pattern: /returned error (?!NOT_CONTROLLER|REQUEST_TIMED_OUT|UNKNOWN_SERVER)/, words: 'a response of the active controller', against: { excludes: ['controller-address', 'no-majority', 'dns'], excluded: 'A wrong controller address or a lost majority' } },
  { keywords: 'Successfully registered broker|Registered broker ', words: 'a successful registration', isRegistration: true },
  { keywords: 'Successfully registered broker|The broker has been unfenced', words: 'a broker that has reached the controller', precedes: ['broker-heartbeat', 'connection-controller'], against: { excludes: ['controller-address'], excluded: 'A wrong controller address' } },
  { keywords: 'Session establishment complete on server', words: 'a session with ZooKeeper', precedes: ['zookeeper-session', 'zookeeper-connection', 'zookeeper-no-response'], against: { excludes: ['zookeeper-address'], excluded: 'A wrong ZooKeeper address' } },
]

/**
 * The tables list only the usual causes of a message. A rarer one acts like a usual one: a name that does not resolve
 * looks like a wrong address. So if a line names the first, it is added to each message that lists one of the others.
 */
export const actsLike: { readonly [id in CauseId]?: readonly CauseId[] } = {
  dns: ['bootstrap', 'advertised', 'controller-address', 'zookeeper-address'],
  'dns-outage': ['dns'],
  'old-address': ['advertised'],
  firewall: ['advertised', 'controller-address'],
  'too-short': ['broker-paused'],
  quota: ['too-fast', 'broker-paused'],
  'same-node-id': ['controller-address'],
  'ipv6-route': ['bootstrap', 'advertised', 'firewall'],
  advertised: ['firewall', 'no-coordinator'],
  bootstrap: ['tls'],
  'default-address': ['bootstrap'],
  tls: ['credentials', 'advertised', 'idle-closed'],
  credentials: ['tls', 'advertised', 'controller-address'],
  'wrong-credentials': ['tls', 'credentials', 'advertised'],
  'expiring-credentials': ['credentials', 'broker-down'],
  'changed-principal': ['credentials', 'broker-down'],
  'no-reauthentication': ['idle-closed', 'idle-dropped'],
  'client-without-sasl': ['tls'],
  'mechanism-not-enabled': ['tls', 'credentials', 'advertised'],
  'other-service': ['tls'],
  'large-response': ['other-service'],
  'controller-port': ['versions'],
  versions: ['tls', 'idle-dropped', 'idle-closed'],
  'too-large': ['idle-dropped', 'idle-closed', 'too-fast'],
  'no-access': ['no-topic', 'no-coordinator', 'too-fast'],
  'cluster-acl': ['no-access', 'no-topic', 'too-fast', 'transaction-log'],
  'no-topic': ['no-leader', 'topic-deleted', 'too-fast'],
  'invalid-topic': ['no-topic', 'too-fast'],
  'min-isr': ['too-fast'],
  'no-leader': ['no-topic', 'too-fast'],
  'offsets-min-isr': ['no-coordinator', 'min-isr'],
  'broker-down': ['bootstrap', 'broker-paused', 'no-leader', 'no-coordinator'],
  'batch-overtaken': ['too-fast'],
  'unclean-election': ['log-replaced', 'leader-lost-records'],
  'no-majority': ['no-leader', 'no-producer-ids', 'controller-stopped'],
  'long-fetch-wait': ['idle-dropped'],
  'rare-heartbeats': ['consumer-paused'],
  'rebalance-waits': ['consumer-paused'],
  disk: ['broker-down', 'no-leader', 'follower'],
  'open-files': ['broker-down', 'bootstrap', 'backlog'],
  memory: ['broker-down', 'broker-paused', 'consumer-paused', 'bootstrap', 'application-hangs'],
}

export const describeLine = ({ line, words }: { readonly line: number; readonly words: string }): string =>
  `Line ${line} shows ${words}.`
