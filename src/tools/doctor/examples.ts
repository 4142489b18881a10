// Typical configuration files, and a log. All are synthetic.

type Example = { readonly id: string; readonly title: string; readonly text: string }

const FAILED_ATTEMPTS = ['14:45.2', '14:56.4', '15:08.1', '15:19.7', '15:31.0', '15:42.5', '15:54.3', '16:05.8'].map(
  (time) =>
    `09:${time}31 WARN [Producer clientId=orders] Connection to node 2 (kafka-2/10.0.4.12:9092) could not be established. Node may not be available.`,
)

export const examples: readonly Example[] = [
  {
    id: 'fail-fast',
    title: 'Fail-fast producer',
    text: `# The web request must not wait long for Kafka.
bootstrap.servers=kafka-1:9092,kafka-2:9092,kafka-3:9092
acks=all
max.block.ms=5000
delivery.timeout.ms=30000
retries=3
`,
  },
  {
    id: 'failover',
    title: 'Producer that survives a failover',
    text: `# Spring Boot, application.yml
spring:
  kafka:
    bootstrap-servers: kafka-1:9092,kafka-2:9092,kafka-3:9092
    producer:
      acks: all
      properties:
        enable.idempotence: true
        linger.ms: 20
        request.timeout.ms: 15000
        delivery.timeout.ms: 180000
`,
  },
  {
    id: 'cloud',
    title: 'Advice from a cloud vendor',
    text: `# The vendor's page mixes settings of the Java client and of librdkafka.
bootstrap.servers=events.example.com:9093
security.protocol=SASL_SSL
sasl.mechanism=PLAIN
sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule \\
  required username="orders" password="example-password";
acks=1
request.timeout.ms=60000
metadata.max.age.ms=180000
connections.max.idle.ms=180000
reconnect.backoff.ms=1000
socket.keepalive.enable=true
`,
  },
  {
    id: 'consumer',
    title: 'Default consumer',
    text: `# No timeout is set.
bootstrap.servers=kafka-1:9092,kafka-2:9092,kafka-3:9092
group.id=billing
auto.offset.reset=earliest
enable.auto.commit=false
`,
  },
  {
    id: 'slow-vm',
    title: 'Controllers on slow VMs',
    text: `# Docker Compose. The timeouts were raised to stop unnecessary elections.
services:
  controller-1:
    image: apache/kafka:3.9.1
    environment:
      KAFKA_PROCESS_ROLES: controller
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_NODE_ID: 1
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@c1:9093,2@c2:9093,3@c3:9093
      KAFKA_CONTROLLER_QUORUM_FETCH_TIMEOUT_MS: 90000
      KAFKA_CONTROLLER_QUORUM_ELECTION_TIMEOUT_MS: 20000
`,
  },
  {
    id: 'wan',
    title: 'Quorum over a WAN',
    text: `# 3 regions, tuned for a fast failover.
# Try an assumed latency of 80 ms.
process.roles=controller
node.id=1
controller.quorum.voters=1@us:9093,2@eu:9093,3@ap:9093
controller.quorum.fetch.timeout.ms=600
controller.quorum.election.timeout.ms=500
`,
  },
  {
    id: 'durable-topic',
    title: 'Durable topic',
    text: `# Every replica must have each record.
replication.factor=3
min.insync.replicas=3
unclean.leader.election.enable=false
retention.ms=604800000
`,
  },
  {
    id: 'units',
    title: 'Unit mistake',
    text: `# The author meant 30 seconds, 2 minutes and 1 minute.
bootstrap.servers=kafka-1:9092
request.timeout.ms=30
delivery.timeout.ms=2m
max.block.ms=60,000
`,
  },
  {
    id: 'log',
    title: 'Log with a TimeoutException',
    text: `09:02:10.118 INFO Kafka version: 3.9.1
09:14:42.031 INFO [Producer clientId=orders] Cancelled in-flight PRODUCE request with correlation id 8112 due to node 2 being disconnected (elapsed time since creation: 30004ms, elapsed time since send: 30004ms, throttle time: 0ms, request timeout: 30000ms)
${FAILED_ATTEMPTS.join('\n')}
09:16:12.402 ERROR Send failed
org.apache.kafka.common.errors.TimeoutException: Expiring 14 record(s) for orders-3:120001 ms has passed since batch creation
`,
  },
]
