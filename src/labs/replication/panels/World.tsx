// This lab's part of the drawer: the initial state and a reference of the steps.

import { exampleSteps } from '../../../simulation/replication/input/schedule.ts'
import { describeStep, stepInWords } from '../../../simulation/replication/trace/stepWords.ts'
import { INITIAL_STATE_TEXT } from '../results/sentences.ts'
import { stepsOf } from '../scenario/scheduleText.ts'

export default function World() {
  return (
    <section className="part" aria-label="Replicas and steps">
      <p className="quiet kind-help">
        The partition has three replicas. The first is the preferred leader. At the start, {INITIAL_STATE_TEXT}
      </p>
      <details className="more">
        <summary>Short forms of the steps</summary>
        <table className="step-reference">
          <thead>
            <tr>
              <th scope="col">Step</th>
              <th scope="col">Short form</th>
            </tr>
          </thead>
          <tbody>
            {stepsOf(exampleSteps.join(';')).map((step, i) => (
              <tr key={step}>
                <td>
                  {stepInWords(step)}
                  <p className="quiet">{describeStep(step)}.</p>
                </td>
                <td>
                  <code>{exampleSteps[i]}</code>
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      </details>
    </section>
  )
}
