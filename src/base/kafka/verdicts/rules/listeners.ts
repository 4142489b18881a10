// Checks that a KRaft server has the listeners that its roles require (KafkaConfig.validateValues). A listener is a
// controller listener if its name is in controller.listener.names. For example, this server is valid:
//
//   process.roles=broker,controller
//   listeners=PLAINTEXT://:9092,CONTROLLER://:9093
//   controller.listener.names=CONTROLLER
//
// A configuration can be a fragment, so a key counts as missing only if it is in `judgment.unset`.

import { formatList } from '../../../core/text/grammar.ts'
import { ILLEGAL_ARGUMENT, isSince, itemsOf, type Judgment, reject, textOf } from '../judgment.ts'

const ROLES = 'process.roles'
const LISTENERS = 'listeners'
const CONTROLLER_NAMES = 'controller.listener.names'
const DEFAULT_LISTENERS = 'PLAINTEXT://:9092'

/** What all rejections of this file have in common. */
const ROLES_ERROR = { shape: 'roles', throws: ILLEGAL_ARGUMENT }

/** Since 3.1, a server that is only a controller must have only controller listeners. */
export function checkControllerOnlyListeners(judgment: Judgment): void {
  if (!isSince(judgment, '3.1') || textOf(judgment, ROLES) !== 'controller') return
  const hasOtherListener = readListeners(judgment).some((listener) => !listener.isForController)
  if (!hasOtherListener) return
  const says = `With ${ROLES}=controller, all ${LISTENERS} must be in ${CONTROLLER_NAMES}.`
  reject(judgment, { ...ROLES_ERROR, involved: [LISTENERS, CONTROLLER_NAMES, ROLES], says })
}

/** A controller must have a controller listener. Since 3.1, a server that is only a broker must name one, but not have it. */
export function checkControllerListener(judgment: Judgment): void {
  const roles = itemsOf(textOf(judgment, ROLES))
  const isController = roles.includes('controller')
  if (!isController && !isSince(judgment, '3.1')) return
  const keysInMessage = isSince(judgment, '3.1') ? [CONTROLLER_NAMES, LISTENERS] : [CONTROLLER_NAMES]

  const requiredKeys = isController ? [CONTROLLER_NAMES, LISTENERS] : [CONTROLLER_NAMES]
  const missingKeys = requiredKeys.filter((key) => judgment.unset.includes(key))
  if (missingKeys.length > 0) {
    const keys = isController ? keysInMessage : [CONTROLLER_NAMES]
    reject(judgment, {
      ...ROLES_ERROR,
      keys,
      involved: missingKeys,
      says: `KRaft requires ${formatList(missingKeys)}.`,
    })
    return
  }

  const listeners = readListeners(judgment)
  // Without roles, this is no KRaft server, or they are set elsewhere. And unknown listeners cannot be checked.
  if (roles.length === 0 || listeners.length === 0) return
  const hasControllerListener = listeners.some((listener) => listener.isForController)
  // A controller must have such a listener, and a server that is only a broker must not.
  if (hasControllerListener === isController) return
  const says = isController
    ? `With the controller role, at least one of the ${LISTENERS} must be in ${CONTROLLER_NAMES}.`
    : `Without the controller role, none of the ${LISTENERS} can be in ${CONTROLLER_NAMES}.`
  reject(judgment, { ...ROLES_ERROR, keys: keysInMessage, involved: [LISTENERS, CONTROLLER_NAMES], says })
}

/** Returns the server's listeners. The list is empty if either value is not known, because it is set elsewhere or was dropped. */
function readListeners({ given, unset }: Judgment): { readonly isForController: boolean }[] {
  const areNamesKnown = Boolean(given[CONTROLLER_NAMES]) || unset.includes(CONTROLLER_NAMES)
  if (!areNamesKnown) return []
  const controllerNames = itemsOf(given[CONTROLLER_NAMES]?.toUpperCase())
  const listeners = itemsOf(unset.includes(LISTENERS) ? DEFAULT_LISTENERS : given[LISTENERS])
  return listeners
    .filter((listener) => listener !== '')
    .map((listener) => {
      const [name] = listener.split(':')
      return { isForController: controllerNames.includes(name.toUpperCase()) }
    })
}
