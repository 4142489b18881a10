/** The file of a system with 1 record per second, whose review has only the crash of a broker. */
export const SMALL_SYSTEM = {
  lab: 'failover',
  world: { faults: [], workload: { rate: '1/s' } },
  review: {
    without: ['broker-pauses', 'broker-drops-packets', 'follower-stalls', 'controller-crashes', 'brokers-restart'],
  },
}
