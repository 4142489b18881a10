// Decides the syntax of a file from its name and its content.

import { assumed, type Fact, type Syntax, shown } from '../context.ts'
import { isKafkaKey } from '../keys.ts'

/** The start of a file, and the start of each line, are enough to recognize it. */
const SAMPLE_LENGTH = 256_000
const LINE_LENGTH = 200

const TEMPLATE_ENDING =
  /(\.(j2|jinja2?|erb|tm?pl|tftpl|template|mustache|hbs|in|example|sample|dist|default|bak|orig))+$/i
const NAMES: readonly (readonly [RegExp, Syntax])[] = [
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

const TERRAFORM =
  /^((resource|data) +"[\w-]+" +"[\w-]+"|(module|variable|provider) +"[\w-]+"|locals) *\{|^\s*(server_properties *= *(<<|\{)|kafka_versions *= *\[)/
/** Lines that only a program has. */
const PROGRAM = [
  /^(package [\w.]+;?$|import ([\w.*]+;?$|static |[\w.]+\{|[\w.]+ as |[("]|.* from ['"])|from [\w.]+ import )/,
  /^(using [A-Z][\w.]+;|use \w+::|require ['"]|namespace [A-Z])|= require\(/,
  /^((public|private|internal|final|abstract|static|export) )*(class|object) [A-Z]\w*/,
  /^(def \w+\(|func [\w(]|(pub )?(async )?fn \w+)/,
]
const SETTING_IN_CODE =
  /Configs?\.([A-Z_]{4}|\w+Prefix\()|\([A-Z_]+_CONFIG\b|["']([a-z]+\.[a-z.]+|acks|retries)["']\s*([,:]|=>|to\s|->|\]\s*=)|^\s*\{[a-z.]+=|\bnew (Producer|Consumer|AdminClient|Client)Config\b|\b(Producer|Consumer|AdminClient|Client)Config \w+ = new\b/
const HOCON_BLOCK = /^\s*[a-z"][\w."-]*\s*([=:]\s*)?(\$\{[\w.-]+\}\s*)?\{\s*($|#|\/\/|[\w."-]+\s*[={])/
const HOCON_PATH = /^\s*[\w.-]*\bkafka-clients\.[\w."-]+\s*[=:]|[=:]\s*\$\{\?\w/
const DOTTED_ASSIGNMENT = /^\s*(\w+\.[\w.-]+|acks|retries)\s*=/
const VARIABLE =
  /^\s*((export|set|ENV|-e|--env|-) +)?["']?[A-Z][A-Z\d]*_\w+=|^\s*(ENV [A-Z]|(sudo )?(docker|podman) run )/
const COMMAND =
  /^FROM [\w$][\w${}./:@-]*( [Aa][Ss] \S+)?$|^(cat|tee) .*<<|^\s*(\S.* )?--(override|(producer|consumer)-property)[ =]["']?[a-z]/
const PROPERTY = /^([a-z][\w.-]*) *=(?!.*;$)/
const BARE_BLOCK = /^\s*[\w.-]+ *\{$/
const YAML_START = /^\s*(- )?[\w./"'-]+:(\s|$)|^(---|\{\{)/
/** In a properties file, these quotes and comments are part of the value. */
export const YAML_ONLY = /^\s*[a-z.]+: +(["']|\S+ +#)/
const YAML_PARENT = /^\s*(- name: |(- )?[\w./"'-]+:(\s+([|>][-+]?|&\S+|\{.+))?\s*(#.*)?$)/
const YAML_PAIR = /^(\s*[\w."'-]+:\s|---)/
const YAML_CHILD = /^\s*- |^\s+[^\s=]+:(\s|$)/

const NO_SIGN: Fact<Syntax> = assumed('properties', 'Nothing shows another syntax.')

const isSettingName = (name: string): boolean =>
  name === 'acks' || (name.includes('.') && (isKafkaKey(name) || name.includes('kafka.')))

/** Also JSON with a mistake. A map in a program has other words than `true`, `false` and `null` outside its strings. */
function isJson(text: string): boolean {
  const outside = text.replace(/"(?:[^"\\\n]|\\.){0,5000}"?|^[ \t]*\/\/.*/gm, '"')
  return (
    /^["\s]*[{[]/.test(outside) &&
    !/^\s*["']?[\w.]+["']\s*:/.test(text) &&
    !/[a-z'#]/i.test(outside.replace(/true|false|null|\de/gi, ''))
  )
}

function syntaxOfContent(text: string): Fact<Syntax> {
  const sample = text.slice(0, SAMPLE_LENGTH)
  if (isJson(sample.length < text.length ? sample.slice(0, sample.lastIndexOf('"')) : sample))
    return shown('json', 'The text has the form of JSON.')
  if (/^#!.*sh\b/.test(sample)) return shown('environment', 'Line 1 starts a shell script.')
  const all = sample
    .split('\n')
    .map((line) => (/^\s*([#!]|\/\/)/.test(line) ? '' : line.slice(0, LINE_LENGTH).trimEnd()))
  const lines = all.filter(Boolean)
  const count = (pattern: RegExp): number => lines.filter((line) => pattern.test(line)).length
  const first = (value: Syntax, says: string, ...patterns: RegExp[]): Fact<Syntax> | undefined => {
    const line = all.findIndex((each) => patterns.some((pattern) => pattern.test(each))) + 1
    return line > 0 ? shown(value, `Line ${line} ${says}.`) : undefined
  }
  const parent = lines.find(
    (line, i) => YAML_PARENT.test(line) && (/: +([|>]|\{.*\}$)/.test(line) || YAML_CHILD.test(lines[i + 1] ?? '')),
  )
  const yaml = parent && shown('yaml', `Line ${all.indexOf(parent) + 1} starts a nested part of YAML.`)
  // A program or HOCON can be an indented part of YAML.
  if (yaml && YAML_START.test(lines[0]) && !HOCON_BLOCK.test(lines[0])) return yaml
  const isFlat = new Set(lines.map((line) => line.search(/\S/))).size === 1
  if (isFlat && lines.every((line) => YAML_PAIR.test(line) && !/[,{]$|\$\{\?/.test(line)))
    return {
      value: 'yaml',
      basis: count(YAML_ONLY) > 0 ? 'guess' : 'file',
      evidence: 'Each line has the form name: value.',
    }
  const hasProperties = lines.some((line) => isSettingName(PROPERTY.exec(line)?.[1] ?? ''))
  const variables = first('environment', 'sets an environment variable', VARIABLE)
  const hocon =
    count(/^\s*\}/) > 0 || !hasProperties ? first('hocon', 'starts a block of HOCON', HOCON_BLOCK) : undefined
  const code = hasProperties ? undefined : first('code', 'has a setting in the form of source code', SETTING_IN_CODE)
  return (
    first('environment', 'is a command of a script or a Dockerfile', COMMAND) ??
    first('terraform', 'starts a block of Terraform', TERRAFORM) ??
    first('code', 'is a declaration of a program', ...PROGRAM) ??
    (count(BARE_BLOCK) > 0 && count(/[;(]/) === 0 ? hocon : undefined) ??
    code ??
    hocon ??
    first('hocon', 'has the form of HOCON', HOCON_PATH) ??
    (yaml || undefined) ??
    (count(VARIABLE) > count(DOTTED_ASSIGNMENT) ? variables : undefined) ??
    first('properties', 'has the form name=value', DOTTED_ASSIGNMENT) ??
    NO_SIGN
  )
}

/** Undefined if the name of a file does not show its syntax, as with `app.ini`. */
export function syntaxNamedBy(name: string): Syntax | undefined {
  const plain = name.replace(TEMPLATE_ENDING, '')
  return NAMES.find(([pattern]) => pattern.test(plain))?.[1]
}

/** Never throws. The name wins over the content. A `.conf` file can be properties or HOCON. */
export function syntaxOf(text: string, name = ''): Fact<Syntax> {
  const named = syntaxNamedBy(name)
  return named ? shown(named, `The name of the file shows that it is ${DESCRIPTIONS[named]}.`) : syntaxOfContent(text)
}
