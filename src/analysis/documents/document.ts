// A KIP or a ticket, as a list of claims that runs confirm or refute.

import type { PictureQuestion } from '../../base/scenario/pictureQuestion.ts'
import type { PresetAnswer } from '../results/result.ts'
import type { SidesKey } from '../sweep/sides/tradeOff.ts'

/** A proposal is judged as proposed. `shipped differently`: it holds, but no release works that way. */
export type ClaimOutcome = 'holds' | 'shipped differently' | 'holds only if' | 'does not hold'

/** It applies if its conditions are true for the run. Its text is the reason, with figures from the run. */
export type ClaimFinding = PresetAnswer & (PlainVerdict | ConditionalVerdict)

type PlainVerdict = { readonly verdict: Exclude<ClaimOutcome, 'holds only if'> }

type ConditionalVerdict = {
  readonly verdict: 'holds only if'
  /** A whole sentence that names the condition: `This holds only if retries is above 0.` */
  readonly conclusion: string
}

/** What the page shows of a claim's run. Events are patterns, as in `Moments` of results/values.ts, without `after`. */
type ClaimPicture = Pick<PictureQuestion, 'measure' | 'timers'> & {
  /** The indexes of the 2 variants that are drawn. */
  readonly compared: readonly [first: number, second: number]
  /** The event that is selected. It is in a variant in which the claim shows, such as the one that loses a record. */
  readonly moment: string
  /** Events that send or receive a message, in any variant. A claim that has them opens in Messages. */
  readonly messages?: readonly string[]
  /** For a verdict about a state that only Cluster draws, such as the high watermark. */
  readonly tab?: 'cluster'
  /** For a verdict that needs more than 2 variants. */
  readonly allVariants?: true
  /** It opens with Each node, below the first compared variant's choices of a node (nodeChoices.ts). */
  readonly showsNodeChoices?: true
  /** The end of the axis in ms. The default is the end of the run. */
  readonly until?: number
}

export type Claim = {
  /** A few words that stand for the claim in the list of claims. */
  readonly title: string
  /** What the document says, in our own words. */
  readonly text: string
  /** The id of the preset that has the document's own numbers. Its run is the evidence, and the claim links to it. */
  readonly preset: string
  /** The ids of the variables that it is about. They are among the preset's inputs, and come first among the sliders. */
  readonly inputs: readonly string[]
  /** As `fixedInputs` of the document, for this claim alone. */
  readonly fixedInputs?: readonly string[]
  readonly picture: ClaimPicture
  /** The first that applies is the verdict. If none does, the claim has none. */
  readonly findings: readonly ClaimFinding[]
  /** What Kafka shipped instead, if it differs from the document. */
  readonly shipped?: { readonly text: string; readonly source: string }
  /** The document does not say this. It is listed apart, as a finding of ours. */
  readonly isOurs?: true
}

export type KafkaDocument = {
  /** `KIP-601`, `KAFKA-1555`. */
  readonly number: string
  readonly title: string
  /** What it proposed and what Kafka has shipped, in a few sentences that name the settings. */
  readonly proposed: string
  readonly shipped: string
  /** The name of the lab that has its presets. */
  readonly lab: string
  /** The id of the preset with the document's main example. */
  readonly example: string
  /** The id of the lesson that teaches its subject. */
  readonly lesson: string
  /** Its question about a timeout, and the chart that answers it in the main example. */
  readonly tradeOff?: { readonly question: string; readonly sides: SidesKey }
  /** How we read the document, where it can be read in several ways. */
  readonly reading?: string
  /** The ids of inputs whose values the findings state in words. A run with other values gets no verdict. */
  readonly fixedInputs?: readonly string[]
  readonly claims: readonly Claim[]
}
