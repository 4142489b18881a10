// The JVM's cache of host names (java.net.InetAddress, sun.net.InetAddressCachePolicy).

/** A security property of the JVM, in seconds. 0 turns the cache off, and -1 keeps an address forever. */
export const DNS_TTL_KEY = 'networkaddress.cache.ttl'

/** Without a security manager. */
export const DEFAULT_DNS_TTL = 30
