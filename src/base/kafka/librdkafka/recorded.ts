// The settings of librdkafka, as recorded from each version. A test compares this table with the recording.

/**
 * A row is a name and its marks. `P` or `C`: only for a producer or a consumer. `1..9`: an integer range, where `max` is
 * 2147483647. `a|b`: the allowed words. `=`: the default. `>`: an alias of. `@`: only in these versions. `api`: set by a
 * function. A setting without a type is text.
 */
export const recordedRows = `acks >request.required.acks
allow.auto.create.topics C boolean =false @1.9.2
allow.auto.create.topics boolean =false @2.6.1,2.16.0
api.version.fallback.ms 0..604800000 =0 @1.9.2,2.6.1
api.version.fallback.ms 0..604800000 =0 deprecated @2.16.0
api.version.request boolean =true @1.9.2,2.6.1
api.version.request boolean =true deprecated @2.16.0
api.version.request.timeout.ms 1..300000 =10000
auto.commit.enable C boolean =true deprecated
auto.commit.interval.ms C 0..86400000 =5000
auto.offset.reset C smallest|earliest|beginning|largest|latest|end|error =largest
background_event_cb api
batch.num.messages P 1..1000000 =10000
batch.size P 1..max =1000000
bootstrap.servers >metadata.broker.list
broker.address.family any|v4|v6 =any
broker.address.ttl 0..86400000 =1000
broker.version.fallback =0.10.0 @1.9.2,2.6.1
broker.version.fallback =0.10.0 deprecated @2.16.0
builtin.features
check.crcs C boolean =false
client.dns.lookup use_all_dns_ips|resolve_canonical_bootstrap_servers_only =use_all_dns_ips @2.6.1,2.16.0
client.id =rdkafka
client.rack
closesocket_cb api
compression.codec P none|gzip|snappy|lz4|zstd =none
compression.level P -1..12 =-1
compression.type >compression.codec
connect_cb api
connections.max.idle.ms 0..max =0
consume.callback.max.messages C 0..1000000 =0
consume_cb C api
coordinator.query.interval.ms C 1..3600000 =600000
debug
default_topic_conf api
delivery.report.only.error P boolean =false
delivery.timeout.ms >message.timeout.ms
dr_cb P api
dr_msg_cb P api
enable.auto.commit C boolean =true
enable.auto.offset.store C boolean =true
enable.gapless.guarantee P boolean =false
enable.idempotence P boolean =false
enable.metrics.push boolean =true @2.6.1,2.16.0
enable.partition.eof C boolean =false
enable.random.seed boolean =true
enable.sasl.oauthbearer.unsecure.jwt boolean =false
enable.ssl.certificate.verification boolean =true
enabled_events 0..max =0
error_cb api
fetch.error.backoff.ms C 0..300000 =500
fetch.max.bytes C 0..2147483135 =52428800
fetch.message.max.bytes C 1..1000000000 =1048576
fetch.min.bytes C 1..100000000 =1 @1.9.2,2.6.1
fetch.min.bytes C 0..max =1 @2.16.0
fetch.queue.backoff.ms C 0..300000 =1000 @2.6.1,2.16.0
fetch.wait.max.ms C 0..300000 =500
group.id C
group.instance.id C
group.protocol C classic|consumer =classic @2.6.1,2.16.0
group.protocol.type C =consumer
group.remote.assignor C @2.6.1,2.16.0
heartbeat.interval.ms C 1..3600000 =3000
https.ca.location @2.16.0
https.ca.pem @2.16.0
interceptors api
internal.termination.signal 0..128 =0
isolation.level C read_uncommitted|read_committed =read_committed
linger.ms >queue.buffering.max.ms
log.connection.close boolean =true
log.queue boolean =false
log.thread.name boolean =true
log_cb api
log_level 0..7 =6
max.in.flight >max.in.flight.requests.per.connection
max.in.flight.requests.per.connection 1..1000000 =1000000
max.partition.fetch.bytes >fetch.message.max.bytes
max.poll.interval.ms C 1..86400000 =300000
max.poll.records C 1..max =500 @2.16.0
message.copy.max.bytes 0..1000000000 =65535
message.max.bytes 1000..1000000000 =1000000
message.send.max.retries P 0..max =2147483647
message.timeout.ms P 0..max =300000
metadata.broker.list
metadata.max.age.ms 1..86400000 =900000
metadata.recovery.rebootstrap.trigger.ms 0..max =300000 @2.16.0
metadata.recovery.strategy none|rebootstrap =rebootstrap @2.16.0
msg_order_cmp P api deprecated
oauthbearer_token_refresh_cb api
offset.store.method C none|file|broker =broker deprecated
offset.store.path C =. deprecated
offset.store.sync.interval.ms C -1..86400000 =-1 deprecated
offset_commit_cb C api
opaque api
open_cb api
partition.assignment.strategy C =range,roundrobin
partitioner P =consistent_random
partitioner_cb P api
plugin.library.paths
produce.offset.report P boolean =false deprecated
queue.buffering.backpressure.threshold P 1..1000000 =1
queue.buffering.max.kbytes P 1..max =1048576
queue.buffering.max.messages P 1..10000000 =100000 @1.9.2
queue.buffering.max.messages P 0..max =100000 @2.6.1,2.16.0
queue.buffering.max.ms P 0..900000 float =5
queued.max.messages.kbytes C 1..2097151 =65536
queued.min.messages C 1..10000000 =100000
queuing.strategy P fifo|lifo =fifo deprecated
rebalance_cb C api
receive.message.max.bytes 1000..max =100000000
reconnect.backoff.jitter.ms 0..3600000 =0 deprecated
reconnect.backoff.max.ms 0..3600000 =10000
reconnect.backoff.ms 0..3600000 =100
request.required.acks P -1..1000 =-1
request.timeout.ms P 1..900000 =30000
resolve_cb api @2.6.1,2.16.0
retries >message.send.max.retries
retry.backoff.max.ms 1..300000 =1000 @2.6.1,2.16.0
retry.backoff.ms P 1..300000 =100 @1.9.2
retry.backoff.ms 1..300000 =100 @2.6.1,2.16.0
sasl.kerberos.keytab
sasl.kerberos.kinit.cmd
sasl.kerberos.min.time.before.relogin 0..86400000
sasl.kerberos.principal
sasl.kerberos.service.name
sasl.mechanism >sasl.mechanisms
sasl.mechanisms
sasl.oauthbearer.assertion.algorithm RS256|ES256 @2.16.0
sasl.oauthbearer.assertion.claim.aud @2.16.0
sasl.oauthbearer.assertion.claim.exp.seconds 1..max @2.16.0
sasl.oauthbearer.assertion.claim.iss @2.16.0
sasl.oauthbearer.assertion.claim.jti.include boolean @2.16.0
sasl.oauthbearer.assertion.claim.nbf.seconds 0..max @2.16.0
sasl.oauthbearer.assertion.claim.sub @2.16.0
sasl.oauthbearer.assertion.file @2.16.0
sasl.oauthbearer.assertion.jwt.template.file @2.16.0
sasl.oauthbearer.assertion.private.key.file @2.16.0
sasl.oauthbearer.assertion.private.key.passphrase @2.16.0
sasl.oauthbearer.assertion.private.key.pem @2.16.0
sasl.oauthbearer.client.credentials.client.id >sasl.oauthbearer.client.id @2.16.0
sasl.oauthbearer.client.credentials.client.secret >sasl.oauthbearer.client.secret @2.16.0
sasl.oauthbearer.client.id
sasl.oauthbearer.client.secret
sasl.oauthbearer.config
sasl.oauthbearer.extensions
sasl.oauthbearer.grant.type client_credentials|urn:ietf:params:oauth:grant-type:jwt-bearer @2.16.0
sasl.oauthbearer.metadata.authentication.type none|azure_imds|aws_iam @2.16.0
sasl.oauthbearer.method default|oidc
sasl.oauthbearer.scope
sasl.oauthbearer.sub.claim.name @2.16.0
sasl.oauthbearer.token.endpoint.url
sasl.password
sasl.username
security.protocol plaintext|ssl|sasl_plaintext|sasl_ssl =plaintext
session.timeout.ms C 1..3600000 =45000
share.acknowledgement.mode C =implicit @2.16.0
socket.blocking.max.ms 1..60000 =1000 deprecated
socket.connection.setup.timeout.ms 1000..max =30000
socket.keepalive.enable boolean =false
socket.max.fails 0..1000000 =1
socket.nagle.disable boolean =false @1.9.2,2.6.1
socket.nagle.disable boolean =true @2.16.0
socket.receive.buffer.bytes 0..100000000 =0
socket.send.buffer.bytes 0..100000000 =0
socket.timeout.ms 10..300000 =60000
socket_cb api
ssl.ca.certificate.stores
ssl.ca.location
ssl.ca.pem
ssl.certificate.location
ssl.certificate.pem
ssl.certificate.verify_cb api
ssl.cipher.suites
ssl.crl.location
ssl.curves.list
ssl.endpoint.identification.algorithm none|https
ssl.engine.id
ssl.engine.location @1.9.2
ssl.engine.location deprecated @2.6.1,2.16.0
ssl.key.location
ssl.key.password
ssl.key.pem
ssl.keystore.location
ssl.keystore.password
ssl.providers @2.6.1,2.16.0
ssl.sigalgs.list
ssl_ca api
ssl_certificate api
ssl_engine_callback_data api
ssl_key api
statistics.interval.ms 0..86400000 =0
stats_cb api
sticky.partitioning.linger.ms P 0..900000 =10
throttle_cb api
topic.blacklist
topic.metadata.propagation.max.ms 0..3600000 =30000
topic.metadata.refresh.fast.cnt 0..1000 =10 deprecated
topic.metadata.refresh.fast.interval.ms 1..60000 =250 @1.9.2
topic.metadata.refresh.fast.interval.ms 1..60000 =100 @2.6.1,2.16.0
topic.metadata.refresh.interval.ms -1..3600000 =300000
topic.metadata.refresh.sparse boolean =true
transaction.timeout.ms P 1000..max =60000
transactional.id P`

/** The library also has these, although its documentation does not list them. Checked with each version. */
export const undocumentedRows = `client.software.name
client.software.version
enable.sparse.connections boolean =true
metadata.request.timeout.ms 10..900000 =60000 deprecated
test.mock.broker.rtt 0..3600000 =0
test.mock.num.brokers 0..10000 =0`
