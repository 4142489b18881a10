// Decides which syntax a user's file has, so that the right reader gets it. The name decides if it can, as `values.yaml`
// does. Pasted text has no name, so we look for lines that are typical of one syntax, and take the strongest sign.
//
// The result is a fact, which is a value with a sentence that tells the user why. For a text that starts with
// `kafka {`, it is `hocon` with "Line 1 starts a block of HOCON." `shown` creates a fact that the file shows.

import { assumed, type Fact, type Syntax, shown } from '../context.ts'
import { isKafkaKey } from '../keys.ts'

// The start of a file, and the start of each line, are enough to recognize it.
const MAX_SAMPLE_LENGTH = 256_000
const MAX_LINE_LENGTH = 200

/** Matches what a template or a copy adds to a name, such as the `.j2` of `server.properties.j2`. */
const TEMPLATE_ENDING =
  /(\.(j2|jinja2?|erb|tm?pl|tftpl|template|mustache|hbs|in|example|sample|dist|default|bak|orig))+$/i
const SYNTAX_BY_FILE_NAME: readonly (readonly [RegExp, Syntax])[] = [
  [/\.properties$/i, 'properties'],
  [/\.ya?ml$/i, 'yaml'],
  [/\.json$/i, 'json'],
  [/\.(java|kts?|scala|sc|groovy|py|go|[cm]?[jt]sx?|cs|rs|rb|php)$/i, 'code'],
  [/\.hocon$|^(application|reference)\.conf$/i, 'hocon'],
  [/\.(tf|tfvars|hcl)$/i, 'terraform'],
  [/\.(env|sh|bash|dockerfile)$|^(\.env|dockerfile|containerfile)(\.|$)/i, 'environment'],
]

const DESCRIPTIONS: { readonly [syntax in Syntax]: string } = {
  properties: 'a properties file',
  environment: 'a file with environment variables',
  yaml: 'YAML',
  json: 'JSON',
  code: 'source code',
  hocon: 'HOCON',
  terraform: 'Terraform',
  log: 'the output of Kafka',
}

/** Matches a line that starts with `#`, `!` or `//`. */
const COMMENT_LINE = /^\s*([#!]|\/\/)/
/** Matches `#!/bin/bash`. */
const SHELL_SHEBANG = /^#!.*sh\b/
/** Matches `FROM apache/kafka`, `cat <<EOF` or `--override node.id=1`. */
const SCRIPT_COMMAND =
  /^FROM [\w$][\w${}./:@-]*( [Aa][Ss] \S+)?$|^(cat|tee) .*<<|^\s*(\S.* )?--(override|(producer|consumer)-property)[ =]["']?[a-z]/
/** Matches `export KAFKA_NODE_ID=1`, `ENV KAFKA_NODE_ID 1` or `docker run …`. */
const VARIABLE =
  /^\s*((export|set|ENV|-e|--env|-) +)?["']?[A-Z][A-Z\d]*_\w+=|^\s*(ENV [A-Z]|(sudo )?(docker|podman) run )/
/** Matches `linger.ms=5` or `acks=all`. */
const DOTTED_ASSIGNMENT = /^\s*(\w+\.[\w.-]+|acks|retries)\s*=/
/** Matches `linger.ms=5`, and captures the name. It does not match a statement that ends with a semicolon. */
const PROPERTY = /^([a-z][\w.-]*) *=(?!.*;$)/

/** Matches `resource "kafka_topic" "orders" {` or `server_properties = <<PROPS`. */
const TERRAFORM_BLOCK =
  /^((resource|data) +"[\w-]+" +"[\w-]+"|(module|variable|provider) +"[\w-]+"|locals) *\{|^\s*(server_properties *= *(<<|\{)|kafka_versions *= *\[)/

/** These match lines that only a program has, such as `import os`, `using System;`, `public class App` or `func main(`. */
const PROGRAM_DECLARATIONS = [
  /^(package [\w.]+;?$|import ([\w.*]+;?$|static |[\w.]+\{|[\w.]+ as |[("]|.* from ['"])|from [\w.]+ import )/,
  /^(using [A-Z][\w.]+;|use \w+::|require ['"]|namespace [A-Z])|= require\(/,
  /^((public|private|internal|final|abstract|static|export) )*(class|object) [A-Z]\w*/,
  /^(def \w+\(|func [\w(]|(pub )?(async )?fn \w+)/,
]
/** Matches `ProducerConfig.ACKS_CONFIG`, `props.put("linger.ms", 5)` or `new ProducerConfig`. */
const SETTING_IN_CODE =
  /Configs?\.([A-Z_]{4}|\w+Prefix\()|\([A-Z_]+_CONFIG\b|["']([a-z]+\.[a-z.]+|acks|retries)["']\s*([,:]|=>|to\s|->|\]\s*=)|^\s*\{[a-z.]+=|\bnew (Producer|Consumer|AdminClient|Client)Config\b|\b(Producer|Consumer|AdminClient|Client)Config \w+ = new\b/

/** Matches `kafka {` or `producer = ${common} {`. */
const HOCON_BLOCK = /^\s*[a-z"][\w."-]*\s*([=:]\s*)?(\$\{[\w.-]+\}\s*)?\{\s*($|#|\/\/|[\w."-]+\s*[={])/
/** Matches `kafka {` if the line has nothing else. */
const BARE_BLOCK = /^\s*[\w.-]+ *\{$/
const CLOSING_BRACE = /^\s*\}/
/** Matches `kafka-clients.linger.ms = 5` or `servers = ${?SERVERS}`. */
const HOCON_ASSIGNMENT = /^\s*[\w.-]*\bkafka-clients\.[\w."-]+\s*[=:]|[=:]\s*\$\{\?\w/
/** Matches a line that ends with `,` or `{`, or that has a `${?NAME}`. */
const SIGN_AGAINST_YAML = /[,{]$|\$\{\?/

/** Matches what the first line of YAML can be: `kafka:`, `- name: a`, `---` or a template's `{{`. */
const YAML_START = /^\s*(- )?[\w./"'-]+:(\s|$)|^(---|\{\{)/
/** Matches `acks: all` or `---`. */
const YAML_PAIR = /^(\s*[\w."'-]+:\s|---)/
/** Matches `acks: "all"` or `acks: all # safe`. In a properties file, these quotes and comments are part of the value. */
export const YAML_ONLY = /^\s*[a-z.]+: +(["']|\S+ +#)/
/** Matches a line that can have children, such as `kafka:`, `config: |` or `- name: a`. */
const YAML_PARENT = /^\s*(- name: |(- )?[\w./"'-]+:(\s+([|>][-+]?|&\S+|\{.+))?\s*(#.*)?$)/
/** Matches `config: |` or `config: { acks: all }`, which are nested whatever the next line is. */
const YAML_BLOCK_OR_MAP = /: +([|>]|\{.*\}$)/
/** Matches an item of a list, or an indented `acks: all`. */
const YAML_CHILD = /^\s*- |^\s+[^\s=]+:(\s|$)/

/** Matches each string in double quotes, and each line that starts with `//`. */
const JSON_STRING_OR_COMMENT = /"(?:[^"\\\n]|\\.){0,5000}"?|^[ \t]*\/\/.*/gm
/** Matches the letters that JSON has outside its strings, including the exponent of `1e3`. */
const JSON_WORD = /true|false|null|\de/gi

const DEFAULT_SYNTAX: Fact<Syntax> = assumed('properties', 'The file has no sign of another syntax.')

/** Returns the syntax of a file, and never throws. The name wins over the content. */
export function recognizeSyntax(text: string, fileName = ''): Fact<Syntax> {
  const syntax = syntaxNamedBy(fileName)
  if (syntax) return shown(syntax, `The name of the file shows that it is ${DESCRIPTIONS[syntax]}.`)
  return recognizeContent(text)
}

/** Returns the syntax that a file's name shows. It is undefined for `app.ini`, or `app.conf`, which can be properties or HOCON. */
export function syntaxNamedBy(fileName: string): Syntax | undefined {
  const plainName = fileName.replace(TEMPLATE_ENDING, '')
  for (const [pattern, syntax] of SYNTAX_BY_FILE_NAME) {
    if (pattern.test(plainName)) return syntax
  }
  return undefined
}

function recognizeContent(text: string): Fact<Syntax> {
  const sample = text.slice(0, MAX_SAMPLE_LENGTH)
  // A sample can end in the middle of a string or a word, so the test for JSON stops at its last quote.
  const isCut = sample.length < text.length
  const jsonSample = isCut ? sample.slice(0, sample.lastIndexOf('"')) : sample
  if (looksLikeJson(jsonSample)) return shown('json', 'The text has the form of JSON.')
  if (SHELL_SHEBANG.test(sample)) return shown('environment', 'Line 1 starts a shell script.')

  // Comments become empty lines, so that the others keep their numbers.
  const lines = sample
    .split('\n')
    .map((line) => (COMMENT_LINE.test(line) ? '' : line.slice(0, MAX_LINE_LENGTH).trimEnd()))
  const nestedYaml = findNestedYaml(lines)
  // A program or HOCON can be an indented part of YAML, so a text that starts as YAML is decided first.
  if (nestedYaml && startsAsYaml(lines)) return nestedYaml

  // The strongest sign comes first.
  return (
    findFlatYaml(lines) ??
    findSign(lines, [SCRIPT_COMMAND], 'environment', 'is a command of a script or a Dockerfile') ??
    findSign(lines, [TERRAFORM_BLOCK], 'terraform', 'starts a block of Terraform') ??
    findSign(lines, PROGRAM_DECLARATIONS, 'code', 'is a declaration of a program') ??
    findHoconOrCode(lines) ??
    nestedYaml ??
    findAssignments(lines) ??
    DEFAULT_SYNTAX
  )
}

/** Returns `syntax` if a line matches one of the patterns. The evidence names the first such line. */
function findSign(
  lines: readonly string[],
  patterns: readonly RegExp[],
  syntax: Syntax,
  whatLineDoes: string,
): Fact<Syntax> | undefined {
  const index = lines.findIndex((line) => patterns.some((pattern) => pattern.test(line)))
  if (index < 0) return undefined
  return shown(syntax, `Line ${index + 1} ${whatLineDoes}.`)
}

/** Returns whether a text is JSON, even with a mistake. A map in a program has other words outside its strings. */
function looksLikeJson(text: string): boolean {
  const outsideStrings = text.replace(JSON_STRING_OR_COMMENT, '"')
  const startsWithBracket = /^["\s]*[{[]/.test(outsideStrings)
  if (!startsWithBracket) return false
  // `"config": {` is a piece of a larger map, and no whole document.
  const startsWithQuotedKey = /^\s*["']?[\w.]+["']\s*:/.test(text)
  if (startsWithQuotedKey) return false
  const hasSignOfCode = /[a-z'#]/i.test(outsideStrings.replace(JSON_WORD, ''))
  return !hasSignOfCode
}

/** Recognizes YAML by a line such as `kafka:` that has a child in the next line, or a block or a map as its value. */
function findNestedYaml(lines: readonly string[]): Fact<Syntax> | undefined {
  const filledLines = lines.filter((line) => line !== '')
  const parentLine = filledLines.find((line, index) => {
    if (!YAML_PARENT.test(line)) return false
    return YAML_BLOCK_OR_MAP.test(line) || YAML_CHILD.test(filledLines[index + 1] ?? '')
  })
  if (!parentLine) return undefined
  return shown('yaml', `Line ${lines.indexOf(parentLine) + 1} starts a nested part of YAML.`)
}

function startsAsYaml(lines: readonly string[]): boolean {
  const firstLine = lines.find((line) => line !== '') ?? ''
  return YAML_START.test(firstLine) && !HOCON_BLOCK.test(firstLine)
}

/** Recognizes a list of `name: value` without nesting. Java also accepts that form in a properties file. */
function findFlatYaml(lines: readonly string[]): Fact<Syntax> | undefined {
  const filledLines = lines.filter((line) => line !== '')
  const indents = new Set(filledLines.map((line) => line.search(/\S/)))
  if (indents.size !== 1) return undefined
  const hasOnlyPairs = filledLines.every((line) => YAML_PAIR.test(line) && !SIGN_AGAINST_YAML.test(line))
  if (!hasOnlyPairs) return undefined
  // If both syntaxes give the same values, the choice does not matter. Otherwise it is a guess, and the user gets a
  // note.
  const differsAsProperties = filledLines.some((line) => YAML_ONLY.test(line))
  return {
    value: 'yaml',
    basis: differsAsProperties ? 'guess' : 'file',
    evidence: 'Each line has the form name: value.',
  }
}

/** Recognizes HOCON, or a part of a program without its declarations. Both can have blocks in braces. */
function findHoconOrCode(lines: readonly string[]): Fact<Syntax> | undefined {
  // A value in a properties file can look like code, or like the start of a block. So next to a Kafka property, code
  // does not count at all, and a block only if a line closes it.
  const hasProperties = lines.some(isKafkaProperty)
  const canHaveBlocks = !hasProperties || lines.some((line) => CLOSING_BRACE.test(line))
  const hoconBlock = canHaveBlocks ? findSign(lines, [HOCON_BLOCK], 'hocon', 'starts a block of HOCON') : undefined

  // HOCON can have quoted keys, as code does. A line such as `kafka {` decides for HOCON, if no `;` or `(` shows a
  // program.
  const hasBareBlock = lines.some((line) => BARE_BLOCK.test(line))
  const hasStatementOrCall = lines.some((line) => /[;(]/.test(line))
  if (hoconBlock && hasBareBlock && !hasStatementOrCall) return hoconBlock

  if (!hasProperties) {
    const code = findSign(lines, [SETTING_IN_CODE], 'code', 'has a setting in the form of source code')
    if (code) return code
  }
  return hoconBlock ?? findSign(lines, [HOCON_ASSIGNMENT], 'hocon', 'has the form of HOCON')
}

/** Returns whether a line has the form `name=value`, with a name such as `linger.ms` or `spring.kafka.producer.acks`. */
function isKafkaProperty(line: string): boolean {
  const name = PROPERTY.exec(line)?.[1] ?? ''
  if (name === 'acks') return true
  return name.includes('.') && (isKafkaKey(name) || name.includes('kafka.'))
}

/** Chooses between environment variables and properties, by which of them has more lines. */
function findAssignments(lines: readonly string[]): Fact<Syntax> | undefined {
  const variableCount = lines.filter((line) => VARIABLE.test(line)).length
  const propertyCount = lines.filter((line) => DOTTED_ASSIGNMENT.test(line)).length
  if (variableCount > propertyCount) return findSign(lines, [VARIABLE], 'environment', 'sets an environment variable')
  return findSign(lines, [DOTTED_ASSIGNMENT], 'properties', 'has the form name=value')
}
