import { useDrawing } from '../drawing';
import { Shots } from '../mechanism/Shots';
import { ServerLines } from '../services/ServerRoles';
import { Cabling } from './Cabling';
import { Clients } from './Clients';
import { Controllers } from './Controllers';
import { Floor } from './Floor';
import { Islands, IslandVotes } from './Islands';
import { Links } from './Links';
import { Machine } from './Machine';
import { Moves } from './Moves';
import { RailLabels } from './RailLabels';
import { ReplicationArrows } from './Replication';
import { Shelf, StoreLines } from './Shelf';
import { Sites } from './Sites';
import { TieBreakers } from './TieBreakers';
import './machine-room.css';
import './partitions.css';
import './machines.css';
import './cables.css';
import './stores.css';

/** Every part of the scene, from the back to the front. */
export function Room() {
  const { layout, scene } = useDrawing();
  return (
    <>
      <Sites />
      <Islands />
      <Cabling />
      <StoreLines />
      <Clients />
      <RailLabels />
      {scene.hasVotes && !scene.focus && <IslandVotes />}
      {scene.hasLinks && <Links />}
      {layout.units.map((unit) => (
        <Machine key={unit.key} unit={unit} />
      ))}
      {scene.hasVotes && <TieBreakers />}
      {layout.base && <Controllers box={layout.base} />}
      <Shelf />
      <ReplicationArrows />
      <ServerLines />
      {scene.hasServices && !scene.focus && !scene.hasLanes && <Moves />}
      {scene.focus !== 'race' && scene.focus !== 'orders' && scene.focus !== 'ticket' && <Shots />}
      {scene.hasServices && !scene.focus && <Floor box={layout.floor} />}
    </>
  );
}
