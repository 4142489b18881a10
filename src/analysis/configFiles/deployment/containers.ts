// Finds the containers in a file of Compose or Kubernetes, and decides which of them start a Kafka server.
//
// The image alone does not tell. A service with `image: apache/kafka:3.9.0` starts a server, but with
// `command: kafka-topics.sh --create` it only runs a tool, and its variables are no settings of a broker.

import { groupBy } from '../../../base/core/groupBy.ts'
import { type Fact, type FrameworkId, frameworkNames, guessed, shown } from '../context.ts'
import type { Deployment } from '../pair.ts'
import { resolvePlaceholders } from '../placeholders.ts'
import type { Leaf } from '../syntax/yamlLeaves.ts'
import type { Document, DocumentPart } from './document.ts'
import { findKnownImage, isKafkaImage, listImageDefaults, releaseOfImage } from './image.ts'

export type Container = DocumentPart & {
  /** The image is empty if the file names none. A placeholder in it is replaced by the word `unknown`. */
  readonly image: string
  /** The variables that start with `KAFKA_`, by their name without that and `CFG_`. A value is undefined if it is unknown. */
  readonly variables: ReadonlyMap<string, string | undefined>
  /** The names of the fields below the container, such as `env_file`. */
  readonly fields: ReadonlySet<string>
}

/** What the file says about a container, before any conclusion is drawn. */
type DeclaredContainer = Omit<Container, 'deployment'>

/** Matches the start script of a known image, such as `/etc/confluent/docker/run`. */
const IMAGE_SCRIPT = /docker\/(run|launch)|scripts\/kafka\/run\.sh|(^|[\s,])\/run\.sh|start-kafka\.sh/
const SERVER_COMMAND = /kafka-server-start|kafka\.Kafka\b/
/** Matches a command that is no server, such as `kafka-topics`, `sleep` or `/bin/sh`. */
const TOOL_COMMAND =
  /kafka-(topics|configs|acls|console|consumer|producer|verifiable|mirror|storage|broker-api|reassign|run-class)|connect-(distributed|standalone|mirror)|zookeeper-|\b(cub|sleep|tail|cat|echo|true)\b|^(\/bin\/)?(ba)?sh$/
/** No client has these variables, so one of them shows a server. */
const LISTENER_OR_ROLE = /^(ADVERTISED_(LISTENERS|HOST_NAME)|LISTENERS|PROCESS_ROLES|CONTROLLER_QUORUM_VOTERS)$/
/** It takes two of these variables to show a server. */
const BROKER_VARIABLE = /^((BROKER|NODE)_ID|ZOOKEEPER_CONNECT|OFFSETS_TOPIC_\w+|LOG_DIRS|REPLICA_(FETCH|LAG)_\w+)$/
/** Variables such as `HEAP_OPTS` are for the start script, and do not become settings. */
const SCRIPT_VARIABLE = /^(\w*OPTS|VERSION|JMX_HOSTNAME|\w*LOG4J_\w+)$/
/** Matches a mount that can hold /mnt/shared/config/server.properties, to which Apache's image appends its variables. */
const SHARED_CONFIG = /\/mnt\/shared(\/config(\/server\.properties)?)?\/?([:,]|$)/
const SETTINGS_FILE = /(server|kafka)\.properties/
/** Confluent's images write their variables into this template. */
const SETTINGS_TEMPLATE = /kafka\.properties\.template/
/** Matches `${TAG}`, `$(TAG)` and `$TAG`. */
const PLACEHOLDER = /\$\{[^}]*\}|\$\([^)]*\)|\$\w+/g

/** Returns the containers of a document, each with what it runs. */
export function containersIn(document: Document): Container[] {
  const leavesByContainer = groupBy(document.leaves, (leaf) => findContainerPath(leaf, document)?.join())
  const containers: Container[] = []
  for (const leaves of leavesByContainer.values()) {
    const path = findContainerPath(leaves[0], document)
    if (path) containers.push(readContainer(document, path, leaves))
  }
  return containers
}

/** Returns the path of the container that a leaf is in, such as `['services', 'kafka']`. */
function findContainerPath({ path }: Leaf, document: Document): readonly string[] | undefined {
  const listIndex = path.findIndex((name) => /^(services|containers|initContainers)$/.test(name))
  if (listIndex >= 0) {
    const containerIndex = listIndex + 1
    return containerIndex < path.length ? path.slice(0, containerIndex + 1) : undefined
  }
  if (path.length === 0) return undefined
  const topPath = path.slice(0, 1)
  return isTopLevelService(topPath, document) ? topPath : undefined
}

/** A Compose file of version 1 has its services at the top, where Helm has its subcharts. This tells them apart. */
function isTopLevelService(path: readonly string[], document: Document): boolean {
  const hasField = (name: string): boolean => document.at(name, path) !== undefined
  const fieldsOfChart = ['enabled', 'imageTag', 'brokers', 'replicas', 'replicaCount']
  return hasField('image') && !fieldsOfChart.some(hasField)
}

function readContainer(document: Document, path: readonly string[], leaves: readonly Leaf[]): Container {
  const fieldName = (leaf: Leaf): string => leaf.path[path.length] ?? leaf.name
  const leavesIn = (fields: RegExp): Leaf[] => leaves.filter((leaf) => fields.test(fieldName(leaf)))

  const imageLeaf = document.at('image', path)
  const writtenImage = imageLeaf?.value ?? ''
  const container: DeclaredContainer = {
    document,
    path,
    line: (imageLeaf ?? leaves[0]).line,
    image: resolvePlaceholders(writtenImage) ?? writtenImage.replace(PLACEHOLDER, 'unknown'),
    variables: readKafkaVariables(leavesIn(/^env(ironment)?$/)),
    fields: new Set(leaves.map(fieldName)),
  }
  const command = joinValues(leavesIn(/^(command|entrypoint|args)$/))
  const mounts = leavesIn(/^(volumes|volumeMounts|configs)$/)
  const deployment = describeDeployment(container, command, mounts)

  // These fields name another file with variables. If that file was read, its variables have already replaced the
  // field. So a field that is still here means that the file is missing.
  const missingFile = leavesIn(/^(env_file|envFrom|extends)$/).at(0)?.line
  return { ...container, deployment: missingFile ? { ...deployment, missingFile } : deployment }
}

function joinValues(leaves: readonly Leaf[]): string {
  const values = leaves.map(({ value }) => value)
  return values.join(' ').trim()
}

function readKafkaVariables(environment: readonly Leaf[]): Map<string, string | undefined> {
  const variables = environment.filter(({ name }) => name.startsWith('KAFKA_'))
  // The container's own variables come last, so that they replace those that YAML's `<<` has merged in.
  const merged = variables.filter(({ isMerged }) => isMerged)
  const direct = variables.filter(({ isMerged }) => !isMerged)
  return new Map(
    [...merged, ...direct].map(({ name, value }) => [name.replace(/^KAFKA_(CFG_)?/, ''), resolvePlaceholders(value)]),
  )
}

/** Returns what a container runs, with which release, and which settings its image adds. */
function describeDeployment(container: DeclaredContainer, command: string, mounts: readonly Leaf[]): Deployment {
  const { line, image, variables, fields } = container
  const kafka = releaseOfImage(image, line)
  // A service without an image, a command or a build is a fragment, which another file completes. It may be any
  // container, so it is not called an application, and no image's rules apply to it.
  const isFragment = image === '' && command === '' && !fields.has('build')
  const runs = detectServer(container, command)
  if (!runs) return isFragment ? {} : { runs: 'application', kafka }

  const framework = isFragment ? undefined : findImageRules(container, command, mounts)
  const areRulesKnown = framework?.basis === 'file'
  const sharedConfigLine = framework?.value === 'apache-image' ? findMount(mounts, SHARED_CONFIG) : undefined
  const hasFile = hasVariableFile(container) || sharedConfigLine !== undefined
  const hasSettings = hasFile || [...variables.keys()].some((name) => !SCRIPT_VARIABLE.test(name))
  const showsAllVariables = areRulesKnown && !hasFile && !fields.has('extends')
  return {
    runs,
    framework,
    kafka,
    sharedConfigLine,
    lacksRack: showsAllVariables,
    isPartial: !showsAllVariables || listChangedVariables(command).length > 0,
    defaults: areRulesKnown ? listImageDefaults(image, hasSettings) : [],
  }
}

/** Returns the evidence that a container starts a server, or undefined. It is a guess if the user's own script decides. */
function detectServer(container: DeclaredContainer, command: string): Fact<'broker'> | undefined {
  const { path, line, image, variables } = container
  if (path.includes('initContainers')) return undefined
  const server = shown('broker', `The container in line ${line} starts a server.`)
  if (SERVER_COMMAND.test(command)) return server

  const names = [...variables.keys()]
  const hasListenerOrRole = names.some((name) => LISTENER_OR_ROLE.test(name))
  // With a command of its own, the image no longer tells. The container may start a server only if it has the variables
  // of one, and its command is no known tool.
  if (replacesImageCommand(command)) {
    if (!hasListenerOrRole || isToolCommand(command)) return undefined
    return guessed('broker', `The container in line ${line} has the variables of a server.`)
  }
  if (isKafkaImage(image)) {
    // Confluent's image does not start a server without variables, so such a container is not one.
    const isConfluentImage = /\bcp-/.test(image)
    const isUnconfigured = names.length === 0 && !hasVariableFile(container) && command === ''
    return isConfluentImage && isUnconfigured ? undefined : server
  }
  // The image is not known, so only the variables can show a server.
  const brokerVariables = names.filter((name) => BROKER_VARIABLE.test(name))
  return hasListenerOrRole || brokerVariables.length > 1 ? server : undefined
}

/** Returns whether a command only runs a tool or a setup script, such as `kafka-topics --create` or `./init.sh`. */
function isToolCommand(command: string): boolean {
  if (/topic|init|setup|create|seed/.test(command)) return true
  // A command such as `sleep 5 && ./start.sh` can still start a server.
  const endsWithScript = /\.sh\W*$/.test(command)
  return TOOL_COMMAND.test(command) && !endsWithScript
}

/** Returns the image whose rules turn the container's variables into settings. It is a guess if they may not apply. */
function findImageRules(container: DeclaredContainer, command: string, mounts: readonly Leaf[]): Fact<FrameworkId> {
  const { image, variables, line } = container
  if (replacesImageCommand(command)) return guessed('none', 'The container replaces the command of its image.')
  const { framework, alwaysAppliesVariables } = findKnownImage(image) ?? {}
  if (!framework) return guessed('none', `The container in line ${line} has an image whose rules are not known.`)
  if (listChangedVariables(command).some((name) => variables.has(name)))
    return guessed('none', 'The command of the container changes its variables.')
  const overridesFiles = alwaysAppliesVariables && variables.size > 0
  const mountLine = findMount(mounts, overridesFiles ? SETTINGS_TEMPLATE : SETTINGS_FILE)
  if (mountLine)
    return guessed(
      'none',
      `The mounts in line ${mountLine} have a file with settings, which can replace the variables.`,
    )
  const name = framework === 'none' ? 'an image that passes its variables on' : frameworkNames[framework]
  return shown(framework, `Line ${line} names ${name}.`)
}

/** Returns the line of the first mount that matches. A list of plain mounts is one leaf, joined by commas. */
function findMount(mounts: readonly Leaf[], pattern: RegExp): number | undefined {
  return mounts.find(({ value = '' }) => pattern.test(value))?.line
}

function replacesImageCommand(command: string): boolean {
  return command !== '' && !IMAGE_SCRIPT.test(command)
}

function hasVariableFile({ fields }: DeclaredContainer): boolean {
  return fields.has('env_file') || fields.has('envFrom')
}

/** Returns the variables that a command sets or removes: `NODE_ID` for `export KAFKA_NODE_ID=1` or `unset KAFKA_NODE_ID`. */
function listChangedVariables(command: string): string[] {
  const matches = command.matchAll(/\bKAFKA_(?:CFG_)?(\w+)=|unset KAFKA_(?:CFG_)?(\w+)/g)
  return Array.from(matches, ([, assignedName, removedName]) => assignedName ?? removedName)
}
