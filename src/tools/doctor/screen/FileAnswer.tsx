import { headlineText } from '../../../analysis/answer/headline.ts'
import { CopyButton } from '../../../app/controls/CopyButton.tsx'
import { HeadlineView } from '../../../app/results/HeadlineView.tsx'
import { pageAddress } from '../../../app/share/pageAddress.ts'
import { describeChecked, writeFileAnswer, writeSectionAnswer } from '../answer.ts'
import { toMarkdown } from '../formats/document.ts'
import type { Report } from '../report.ts'
import { shownSection, useDoctor } from './state.ts'

/** With `isNested`, the file's answer is below that of a log. */
export function FileAnswer({ report, isNested }: { readonly report: Report; readonly isNested?: boolean }) {
  const shown = useDoctor((state) => shownSection(report, state.section))
  const ofSection = shown ? writeSectionAnswer(shown, report) : { sentence: ['Nothing was checked'] }
  const ofFile = shown && !isNested ? writeFileAnswer(shown, report) : undefined
  return (
    <>
      <div className="answer">
        {isNested ? <h2>{shown?.headline}</h2> : <HeadlineView {...(ofFile ?? ofSection)} />}
        {shown && (
          <p>
            {ofFile && `${headlineText(ofSection)}. `}
            {report.complete ? describeChecked(shown, report) : 'Running the simulations…'}
          </p>
        )}
      </div>
      {shown && (
        <CopyButton
          label="Copy as Markdown"
          disabled={!report.complete}
          text={() => toMarkdown([{ path: '', report }], { pageUrl: pageAddress(), isVerbose: false })}
        />
      )}
    </>
  )
}
