// The checks of KafkaConfig.validateValues for the listeners that each KRaft role requires.

import { formatList } from '../../../core/text/grammar.ts'
import { ILLEGAL_ARGUMENT, isSince, itemsOf, type Judgment, reject, textOf } from '../judgment.ts'

const ROLES = 'process.roles'
const LISTENERS = 'listeners'
const NAMES = 'controller.listener.names'

const thrown = { shape: 'roles', throws: ILLEGAL_ARGUMENT }

/** For each listener, whether it is a controller listener. Empty if a value is set elsewhere or was dropped. */
function controllerFlags({ given, unset }: Judgment): readonly boolean[] {
  if (!given[NAMES] && !unset.includes(NAMES)) return []
  const listeners = unset.includes(LISTENERS) ? 'PLAINTEXT://:9092' : given[LISTENERS]
  const names = itemsOf(given[NAMES]?.toUpperCase())
  return itemsOf(listeners)
    .filter(Boolean)
    .map((listener) => names.includes(listener.split(':')[0].toUpperCase()))
}

export function checkControllerOnlyListeners(judgment: Judgment): void {
  if (!isSince(judgment, '3.1') || textOf(judgment, ROLES) !== 'controller') return
  const says = `With ${ROLES}=controller, all ${LISTENERS} must be in ${NAMES}.`
  if (controllerFlags(judgment).includes(false))
    reject(judgment, { ...thrown, involved: [LISTENERS, NAMES, ROLES], says })
}

/** A controller has a controller listener. A server that is only a broker names one, but does not have it. */
export function checkControllerListener(judgment: Judgment): void {
  const roles = itemsOf(textOf(judgment, ROLES))
  const isController = roles.includes('controller')
  if (!isController && !isSince(judgment, '3.1')) return
  const named = isSince(judgment, '3.1') ? [NAMES, LISTENERS] : [NAMES]
  const missing = (isController ? [NAMES, LISTENERS] : [NAMES]).filter((key) => judgment.unset.includes(key))
  if (missing.length > 0) {
    const says = `KRaft requires ${formatList(missing)}.`
    reject(judgment, { ...thrown, keys: isController ? named : [NAMES], involved: missing, says })
    return
  }
  const flags = controllerFlags(judgment)
  if (roles.length === 0 || flags.length === 0 || flags.includes(true) === isController) return
  const says = isController
    ? `With the controller role, at least 1 of the ${LISTENERS} must be in ${NAMES}.`
    : `Without the controller role, none of the ${LISTENERS} can be in ${NAMES}.`
  reject(judgment, { ...thrown, keys: named, involved: [LISTENERS, NAMES], says })
}
