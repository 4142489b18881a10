import { nameOfChoice } from '../../analysis/choose/choices.ts'
import { ownTimeoutsOf, withChosenTimeout } from '../../analysis/choose/ownSystem.ts'
import { settingIdOf } from '../../base/kafka/settings/librdkafkaKeys.ts'
import { setView } from '../../base/scenario/edit/edit.ts'
import { shownTitle } from '../../base/scenario/shownTitle.ts'
import { Icon } from '../controls/Icon.tsx'
import { Menu } from '../controls/Menu.tsx'
import { edit } from '../state/edits.ts'
import TimeoutList, { TimeoutButton } from './TimeoutList.tsx'
import { type ShownChoice, useShownChoice } from './useShownChoice.ts'

/** The name of the timeout whose range is shown, as a menu of the others. The user's own scenario has its title beside it. */
export function TimeoutPicker() {
  const shown = useShownChoice()
  if (!shown) return <div className="timeout-picker" />
  const { scenario, choice, isListed } = shown
  const name = nameOfChoice(choice, shown.client)
  const button = (
    <>
      <span>{choice.owner} ·</span> {name} <Icon name="down" />
    </>
  )
  return (
    <div className="timeout-picker">
      <Menu label={`${choice.owner} · ${name}: choose another timeout`} button={button} align="start">
        {(close) => (
          <>
            {!isListed && <OwnTimeouts shown={shown} close={close} />}
            <TimeoutList close={close} />
          </>
        )}
      </Menu>
      {!isListed && <span className="own-system">in “{shownTitle(scenario) || 'Untitled scenario'}”</span>}
    </div>
  )
}

/** The timeouts that the user's scenario has. A choice among them keeps that scenario. */
function OwnTimeouts({ shown, close }: { readonly shown: ShownChoice; readonly close: () => void }) {
  const { scenario, variant } = shown
  const choose = (timeout: string): void => {
    close()
    edit((before) => setView(withChosenTimeout(before, { timeout, variant }), undefined))
  }
  return (
    <div className="timeout-list">
      <h3>In your scenario</h3>
      {ownTimeoutsOf(scenario).map(({ choice, timeout, key }) => (
        <TimeoutButton
          key={timeout}
          name={nameOfChoice(choice, key === timeout ? 'java' : 'librdkafka')}
          settingKey={key}
          isCurrent={timeout === settingIdOf(shown.sides.timeout)}
          onChoose={() => choose(timeout)}
        />
      ))}
      <p>Each timeout below opens in a small system with Kafka’s defaults.</p>
    </div>
  )
}
