export const StateMachine = () => <section className="state-machine" aria-label="State machine" />
