// The limits of the number types of settings.

/** The largest int. Kafka rejects a larger value as not a number. */
export const INT_MAX = 2_147_483_647
/** The largest short. */
export const SHORT_MAX = 32_767
