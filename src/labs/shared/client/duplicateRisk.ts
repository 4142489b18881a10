// The risk that comes with librdkafka's default of enable.idempotence=false. The check and the review say it alike.

export const DUPLICATE_RISK =
  'A librdkafka producer is not idempotent by default, so a retry can store a record twice or out of order. If that matters, set enable.idempotence=true.'
