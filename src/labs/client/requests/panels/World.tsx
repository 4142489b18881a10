import ClientWorld from '../../panels/World.tsx'
import Application from './Application.tsx'

/** The form for the application, the cluster and the network. */
export default function World() {
  return (
    <>
      <Application />
      <ClientWorld />
    </>
  )
}
