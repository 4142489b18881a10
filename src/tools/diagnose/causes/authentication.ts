// Causes of failed SASL logins and of failed re-authentication. None is simulated.

import { tool, type UsualCause } from './parts.ts'

export const authenticationCauses = {
  'wrong-credentials': {
    text: 'The credentials are wrong or missing',
    shownBy: 'the reason after “Failed authentication” in the broker’s log',
    confirm: `Check whether ${tool('broker-api-versions')} also fails with the same credentials. Look for extra quotation marks, spaces, and variables that were not expanded.`,
  },
  'unknown-user': {
    text: 'The broker does not have this user for this SASL mechanism or listener',
    confirm: `For SCRAM, ${tool('configs', '--describe --entity-type users')} lists each user with its mechanisms. For PLAIN, see the listener’s JAAS configuration.`,
  },
  'expiring-credentials': {
    text: 'The client’s credentials are not refreshed in time, so they have expired or are about to expire',
    confirm:
      'Check whether the errors start when the lifetime of a token or a role session ends, and whether a restart helps. The provider of the credentials must return new credentials, and not those in its cache.',
  },
  'rotated-credentials': {
    text: 'The password or key was changed or revoked while the client ran',
    confirm:
      'Check whether the errors start at most one SASL session after the change, and whether new connections fail too.',
  },
  'changed-principal': {
    text: 'The refreshed credentials belong to a different principal than the first credentials',
    confirm:
      'The broker’s full error message names both principals. With an AWS role, they often differ only in the session name. In that case, set a fixed session name, for example with `AWS_ROLE_SESSION_NAME`.',
  },
  'changed-mechanism': {
    text: 'The client or a proxy uses another SASL mechanism for the second login',
    confirm: 'The broker’s full error message names both mechanisms.',
  },
  'no-reauthentication': {
    text: 'The SASL session ended, and the client did not authenticate again',
    confirm:
      'Check whether the connections all end at the same age, and whether the broker’s metric `expired-connections-killed-count` grows. The Java client and librdkafka can authenticate again since their versions 2.2. Some other clients cannot.',
    longer: 'With a longer connections.max.reauth.ms on the broker, the error happens less often.',
  },
  'requests-during-login': {
    text: 'The client sends other requests while it authenticates again, or uses another version of the SASL handshake',
    confirm:
      'Check whether the error happens at the end of a SASL session, or only with this client. Try a newer version of the client.',
  },
  'listener-without-sasl': {
    text: 'The client uses SASL, but this listener does not',
    confirm:
      'Check whether the broker’s `listener.security.protocol.map` has PLAINTEXT or SSL for the listener on this port.',
  },
  'client-without-sasl': {
    text: 'A client without SASL connects to a listener that requires it',
    confirm:
      'The broker’s full line has the client’s address, after `Failed authentication with`, or since Kafka 4.0 after `Unexpected error from`. The client can also be a health check, an exporter or one of Kafka’s tools.',
  },
  'mechanism-not-enabled': {
    text: 'The client’s SASL mechanism is not enabled on this listener',
    confirm:
      'Check whether the broker’s `sasl.enabled.mechanisms` has the client’s mechanism. The Java client and librdkafka use GSSAPI unless you set a mechanism.',
  },
  'token-mismatch': {
    text: 'The broker does not accept the issuer, the audience or the signing key of the token',
    shownBy: 'the reason after “Failed authentication” in the broker’s log',
    confirm: 'Compare `iss`, `aud` and `kid` in the token with the OAuth settings of the listener.',
  },
  'token-refused': {
    text: 'The identity provider rejects the request for a token, or the settings for that request are wrong',
    confirm:
      'Request a token with `curl`, using the same URL, client ID, secret and scope. Check whether that request fails too.',
  },
  'token-endpoint': {
    text: 'The identity provider is down, slow or not reachable',
    confirm:
      'On the client’s host, check whether `curl -v TOKEN_URL` hangs, cannot connect, or cannot verify the certificate.',
  },
  'token-callback': {
    text: 'The application’s token callback fails, or does not run because the application does not poll',
    confirm: 'Add a log line to the callback, to see whether it runs and which expiry time it returns.',
  },
  'clock-skew': {
    text: 'The clocks of the client, the broker and the issuer of the credentials differ',
    confirm: 'Run `date -u` on the hosts of the client, the broker and the issuer, and compare the times.',
  },
  'ticket-expired': {
    text: 'The Kerberos ticket has expired, or cannot be renewed any more',
    confirm:
      '`klist` shows when the ticket expires, and until when it can be renewed. A client that logs in with a keytab can get new tickets.',
  },
  'kerberos-login': {
    text: 'The client’s keytab, principal or Kerberos configuration is wrong',
    confirm:
      'On the client’s host, run `kinit -kt KEYTAB PRINCIPAL` as the user that runs the client, and check whether it fails.',
  },
  'broker-principal': {
    text: 'The broker’s host name or the service name does not match its Kerberos principal',
    confirm: 'Check whether `kvno SERVICE/HOST` fails for the host name that the client connects to.',
  },
  'iam-policy': {
    text: 'The IAM policy does not allow the connection, or the client uses another role than intended',
    confirm:
      '`aws sts get-caller-identity` shows which role the client uses. That role needs `kafka-cluster:Connect` for this cluster.',
  },
  'many-logins': {
    text: 'Clients open new connections faster than the broker allows',
    confirm: 'Check whether the error happens when many clients start or reconnect at once.',
  },
} satisfies { readonly [id: string]: UsualCause }
