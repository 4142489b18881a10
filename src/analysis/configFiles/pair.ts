// What the readers of all formats produce. Pairs still hold secrets, so they never leave this folder.

import type { ConfigComponent } from '../../base/kafka/verdicts/types.ts'
import type { Fact, FrameworkId, OptionsWithFiles } from './context.ts'
import type { CodeDoubt, Default, Format, Ignored } from './types.ts'

/** What a container, a resource or a chart tells about the settings in it. */
export type Deployment = {
  /** The deployment gives its brokers no `broker.rack`, unless a key of the file asks for one (facts/keys.ts). */
  readonly lacksRack?: boolean
  /** The controllers that its node pools have, and whether they are brokers too. */
  readonly layout?: { readonly controllers: number; readonly combinedNodes: boolean } | undefined
  /** The component that it starts or creates. An `application` has variables of its own. */
  readonly runs?: Fact<ConfigComponent> | 'application' | undefined
  readonly framework?: Fact<FrameworkId> | undefined
  readonly brokers?: Fact<number> | undefined
  /** The release. */
  readonly kafka?: Fact<string> | undefined
  readonly defaults?: readonly Default[] | undefined
  /** An image, a chart or another file may add settings. */
  readonly isPartial?: boolean
  /** The line that names a file with further variables, if that file was not read. */
  readonly missingFile?: number | undefined
  /** The line that mounts the place from which Apache's image takes further settings. */
  readonly sharedConfigLine?: number | undefined
  /** The type of the brokers, if Amazon MSK runs them. */
  readonly msk?: 'standard' | 'express'
  /** Further keys for which the service has defaults of its own, which are not known here. */
  readonly ownDefaults?: readonly string[]
}

/**
 * One key with its value, as a reader has found it in a file. It may be a setting of Kafka. Pairs are sorted into
 * groups (`PairGroup`), and each group becomes a `Section`, whose entries are its pairs without their secrets.
 */
export type Pair = {
  /** Kafka's name of the setting, once a reader has found it. `written` is the file's spelling. */
  readonly key: string
  readonly written: string
  /** Undefined if it is known only when the application runs. */
  readonly value: string | undefined
  readonly writtenValue?: string | undefined
  readonly line: number
  /** The syntax of its line. */
  readonly format: Format
  readonly doubt?: CodeDoubt | undefined
  /** The form of its line, with `%k` for the key and `%v` for the value, so that a fix can be written in the same way. */
  readonly template?: string
  /** See `Entry`. */
  readonly isRenamed?: boolean
  readonly isDerived?: boolean
  /** What holds for its client, if that is one of the promise API of Confluent's JavaScript client. See `Section`. */
  readonly promiseClient?: {
    readonly defaults: readonly Pick<Pair, 'key' | 'value'>[]
    readonly neighbor: Pair | undefined
    /** The lines of all its settings and options, also of those that are overridden or only a part of a value. */
    readonly readLines: readonly number[]
  }
  /** The names of the enclosing maps or blocks, the outermost first. Absent in a syntax without them. */
  readonly within?: readonly string[]
  /** The same for pairs that belong together, such as those of one map. */
  readonly scope: string
  /** The scope whose settings this one overrides. */
  readonly inherits?: string | undefined
  /** The profile of Quarkus that the key had as its prefix. */
  readonly profile?: string
  /** The named binder of Spring Cloud Stream that the setting belongs to. */
  readonly binder?: string
  /** The component, if the file names it. `clients` stands for every client that knows the key. */
  readonly component?: ConfigComponent | 'clients' | undefined
  /** The component to prefer if the keys fit several. */
  readonly hint?: ConfigComponent | undefined
  /** A higher priority wins over a later line. Default: 0. */
  readonly priority?: number
  /** It is a variable of the file that `line` names. */
  readonly isIncluded?: true
  /** The value is listed whether or not someone has set it. */
  readonly mayBeDefault?: true
  /** What the container, resource or chart around it tells. */
  readonly deployment?: Deployment | undefined
  /** Why the setting never reaches Kafka. */
  readonly ignored?: Pick<Ignored, 'says' | 'rename' | 'instead'> | undefined
}

/** Reports a line. `says` quotes only names of settings and numbers. The kinds are those of `InputNote`. */
export type AddNote = (
  line: number,
  says: string,
  kind?: 'unread' | 'elsewhere' | 'skipped' | 'generic',
  topic?: string,
) => void

export const noNote: AddNote = () => undefined

/** Any key of a file. Its `name` is the same in each syntax: `spec.zookeeper.replicas`. */
export type FileKey = Pick<Pair, 'value' | 'line'> & {
  readonly name: string
  /** The key is inside a value or a command. */
  readonly isInner?: boolean
}

/** What the steps of reading share. The lines of `text` end with `\n`. After parsing, it has `keys` and no comments. */
export type Source = {
  readonly text: string
  readonly keys?: readonly FileKey[]
  /** The keys are those of a framework's application, so most of them are not meant for Kafka. */
  readonly isApplication?: boolean
  readonly options: OptionsWithFiles
  readonly note: AddNote
}

/** The line, from 1, of an offset in the text of a `Source`. */
export const lineNumberAt = (text: string, offset: number): number => text.slice(0, offset).split('\n').length
