import { classes, useDrawing } from './drawing';
import { ResourceMark } from './ResourceMark';

/** The clients' addresses that a machine holds, where no cluster has a resource for them. */
export function VirtualAddresses({ machine }: { machine: string }) {
  const held = useDrawing().view.clients.filter(({ holders }) => holders.includes(machine));
  return held.map(({ address, holders }) => (
    <div key={address} className={classes('chip-box state-started', holders.length > 1 && 'is-twice')}>
      <p className="chip chip-name chip-vip">
        <ResourceMark state="started" /> {address}
      </p>
    </div>
  ));
}
