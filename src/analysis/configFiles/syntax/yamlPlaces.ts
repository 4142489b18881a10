// Decides which settings of a YAML or JSON file belong together, and which client or broker they are for.
//
// Settings with the same scope are checked together. Usually, a scope is the number of the document and the path of a
// map. For example, the settings in `broker: { config: { … } }` of the first document have the scope `0 broker`. Spring
// Boot and Quarkus find a property by its full name instead, so their properties share one scope, wherever they are.

import { type Document, type DocumentPart, fullName } from '../deployment/document.ts'
import { findComponentInName } from '../keys.ts'
import type { Deployment, Pair } from '../pair.ts'
import { isProfileKey, isSpringKey } from '../spring.ts'
import type { Leaf } from './yamlLeaves.ts'

/**
 * Where a setting belongs. `inherits` is another scope, whose settings apply unless this one overrides them.
 * `component` is set if the file names it, while a `hint` is only preferred if the keys fit several components.
 */
export type SettingPlace = Pick<Pair, 'scope' | 'inherits' | 'hint' | 'component' | 'deployment'>

/** What a whole document says about the places of its settings. */
export type DocumentTraits = {
  /** Its position in the file, from 0. */
  readonly index: number
  /** The `kind` of a Kubernetes resource, or empty. */
  readonly resourceKind: string
  /** The place of the properties of Spring Boot or Quarkus. */
  readonly applicationPlace: SettingPlace
  readonly hasSpringKeys: boolean
  readonly isQuarkus: boolean
}

type FrameworkProperty = SettingPlace & Pick<Pair, 'key' | 'binder'>

/** Matches the names of maps that hold the settings of their parent, such as `config` or `extraEnvVars`. */
const WRAPPER_MAP =
  /^(extra|override|common)?[-_]?(config(s|uration)?|env(ironment|vars)?|properties)(yaml|overrides)?$/i
/** Matches the names of maps that hold the settings of one component of their parent, such as `producer` or `topicConfig`. */
const COMPONENT_MAP = /^((producer|consumer)|(producer|consumer|admin|topic)[-_]?(configs?|properties|props))$/i
/** Matches a path that is joined with commas, such as `kafka,config` or `configurationOverrides`. */
const BROKER_PATH = /kafka,config$|extra|override/i

/**
 * Captures a property such as `spring.kafka.producer.acks` at the end of a full name. If Spring Cloud Stream has it below
 * `binders.orders.environment`, the first group is `orders`, the name of that binder.
 */
const SPRING_PROPERTY =
  /(?:\.binders\.([^.]+)\.environment\.|^|\.)(spring\.(?:kafka\.|cloud\.stream\.(?:kafka\.|bindings\.|default-?[bB]inder$|binders\.[^.]+\.type$)).*)/
/** Matches the names with which Quarkus configures Kafka, such as `kafka.acks` or `%prod.mp.messaging.outgoing.orders.acks`. */
export const QUARKUS_PROPERTY = /^(%[\w,-]+\.)?(kafka|mp\.messaging|(quarkus\.)?kafka-streams)\./
/** Matches the names that show that an application uses Quarkus, such as `quarkus.http.port`. */
const SIGN_OF_QUARKUS = /^(%[\w,-]+\.)?(quarkus|mp\.messaging)\./

export function findDocumentTraits(document: Document, index: number): DocumentTraits {
  const fullNames = document.leaves.map(fullName)
  // A document for a profile of Spring, such as `prod`, overrides the common properties, so it gets its own scope.
  const isSpringProfile = fullNames.some(isProfileKey)
  return {
    index,
    resourceKind: document.at('kind')?.value ?? '',
    applicationPlace: isSpringProfile
      ? { scope: `profile ${index}`, inherits: 'application' }
      : { scope: 'application' },
    hasSpringKeys: fullNames.some(isSpringKey),
    isQuarkus: fullNames.some((name) => SIGN_OF_QUARKUS.test(name)),
  }
}

/** Returns the place of the settings in the map at `path`. `part` is the container, resource or chart around it, if any. */
export function findPlaceOfMap(
  path: readonly string[],
  part: DocumentPart | undefined,
  { index, resourceKind }: DocumentTraits,
): SettingPlace {
  const deployment = part?.deployment
  // If we know what a part runs, all of its maps are for that program.
  if (part && (deployment?.runs || deployment?.framework)) return { scope: `${index} ${part.path.join()}`, deployment }

  // The owner is the map that the settings are about. For `broker.config`, that is `broker`.
  const ownerPath = WRAPPER_MAP.test(path.at(-1) ?? '') ? path.slice(0, -1) : path
  const ownerName = ownerPath.at(-1) ?? ''
  const parentScope = `${index} ${ownerPath.slice(0, -1).join()}`
  // `orders.producer` and `orders.consumer` are both in the scope of `orders`, and differ in their component.
  if (COMPONENT_MAP.test(ownerName))
    return { scope: parentScope, component: findComponentInName(ownerName), deployment }

  // In a Helm chart, the settings of a role override the common ones.
  const isRole = ownerName === 'controller' || ownerName === 'broker'
  return {
    scope: `${index} ${ownerPath.join()}`,
    inherits: isRole ? parentScope : undefined,
    hint: guessComponent(path, resourceKind, deployment),
    deployment,
  }
}

/** Returns the component that the path or the resource mentions, or else `broker` if they seem to deploy Kafka itself. */
function guessComponent(
  path: readonly string[],
  resourceKind: string,
  deployment: Deployment | undefined,
): Pair['hint'] {
  const mentionedComponent = findComponentInName([resourceKind, ...path].join())
  if (mentionedComponent) return mentionedComponent
  const deploysKafka = resourceKind === 'Kafka' || deployment?.kafka !== undefined
  return deploysKafka || BROKER_PATH.test(path.join()) ? 'broker' : undefined
}

/** Returns the key and the place of a leaf that Spring or Quarkus finds by its full name, or undefined for any other leaf. */
export function findFrameworkProperty(
  leaf: Leaf,
  placeOfMap: SettingPlace,
  traits: DocumentTraits,
): FrameworkProperty | undefined {
  // The variables of a container are for that container alone, so they do not join the scope of the application. A
  // `missingFile` is a file with more variables of a container, which was not read.
  const isInContainer = placeOfMap.deployment?.runs || placeOfMap.deployment?.missingFile
  const place = isInContainer ? placeOfMap : traits.applicationPlace
  const name = fullName(leaf)

  const springProperty = SPRING_PROPERTY.exec(name)
  if (springProperty) {
    const [, binder, key] = springProperty
    if (binder) return { key, binder, scope: `${place.scope} binder ${binder}`, inherits: place.scope }
    return { key, ...place }
  }
  if (traits.hasSpringKeys && name.startsWith('SPRING_')) return { key: leaf.name, ...place }
  if (traits.isQuarkus && QUARKUS_PROPERTY.test(name)) return { key: name, ...place }
  return undefined
}
