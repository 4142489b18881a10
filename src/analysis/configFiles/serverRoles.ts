// Tells the file of a broker from that of a controller.

import type { GivenConfig } from '../../base/kafka/verdicts/types.ts'

/** Returns whether a server may have a role. A file without process.roles may be a fragment of any server's configuration. */
export function mayHaveRole({ given }: GivenConfig, role: 'broker' | 'controller'): boolean {
  const roles = given['process.roles']
  return !roles || roles.includes(role)
}
