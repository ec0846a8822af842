import { useDrawing } from '../drawing';
import { Shots } from '../mechanism/Shots';
import { Cabling } from './Cabling';
import { Chassis } from './Chassis';
import { Clients } from './Clients';
import { Controllers } from './Controllers';
import { Floor } from './Floor';
import { Islands } from './Islands';
import { Links } from './Links';
import { Omissions } from './Omissions';
import { PowerStrips } from './Power';
import { ReplicationArrows } from './Replication';
import { Switches } from './Switches';
import './racks.css';
import './servers.css';
import './cables.css';

export function Room() {
  const { layout, subject } = useDrawing();
  return (
    <>
      {layout.racks.flatMap(({ box, cabinets }) =>
        cabinets.map((cabinet) => (
          <div key={`${box.left} ${cabinet.top}`} className="rack" style={{ ...box, ...cabinet }} />
        )),
      )}
      <Clients />
      <Islands />
      <Cabling />
      <Switches />
      <PowerStrips />
      {layout.base && <Controllers box={layout.base} />}
      {subject === 'cluster' && <Links />}
      {layout.units.map((unit) => (
        <Chassis key={unit.key} unit={unit} />
      ))}
      <ReplicationArrows />
      <Shots />
      {layout.floor.height > 0 && <Floor box={layout.floor} />}
      {layout.omitted && <Omissions {...layout.omitted} />}
    </>
  );
}
