import { entryOf } from '../../../../../kernel/records';
import { useMessages } from '../../../../messages';
import { useDrawing } from '../../drawing';
import { Shots } from '../../mechanism/Shots';
import { Clients } from '../../room/Clients';
import { Floor } from '../../room/Floor';
import { Islands, IslandVotes } from '../../room/Islands';
import { Links } from '../../room/Links';
import { Machine } from '../../room/Machine';
import { Moves } from '../../room/Moves';
import { Plug } from '../../room/Ports';
import { Shelf, StoreLines } from '../../room/Shelf';
import { Sites } from '../../room/Sites';
import { Drum } from '../../room/Store';
import { isInDanger } from '../../scene/stores';
import { ServerLines } from '../../services/ServerRoles';
import { factMessages } from '../facts/messages';
import { boxAround, type Pieces } from '../layout/parts';
import { PLUG } from '../layout/plugs';
import { Lines, Marks } from './Lines';
import { Parts } from './Parts';
import './storage.css';
import './rows.css';

/** Every part of the picture of storage, from the back to the front. */
export function StorageRoom({ pieces }: { pieces: Pieces }) {
  const t = useMessages(factMessages);
  const { view, layout, scene } = useDrawing();
  // Above the nodes there is room for the fencing or the votes. Harm to a disk leaves room for no other alarm.
  const hasShots = view.mechanism.shots.length > 0 && !view.disks.some((disk) => isInDanger(view, disk));
  const frames = (isInFront: boolean) =>
    pieces.frames
      .filter(({ kind }) => (kind === 'switch') === isInFront)
      .map(({ kind, name, box, tone }) => (
        <p
          key={`${kind} ${name} ${box.left}`}
          className="storage-frame"
          data-kind={kind}
          data-tone={tone}
          style={box}
          {...(kind === 'closed' && { role: 'img', 'aria-label': t.closed, title: t.closed })}
        >
          {kind === 'closed' && <Drum size={box} isCracked={false} />}
          <span>{name}</span>
        </p>
      ));

  return (
    <>
      <Sites />
      <Islands />
      {layout.stores.some(({ kind, orders }) => kind === 'copy' && orders) && <StoreLines />}
      <Clients />
      {scene.hasVotes && !hasShots && <IslandVotes />}
      {scene.hasLinks && <Links />}
      {layout.units.map((unit) => (
        <Machine key={unit.key} unit={unit} />
      ))}
      {frames(false)}
      <Shelf />
      <Lines lines={pieces.lines} />
      {frames(true)}
      <Parts parts={pieces.parts} />
      <Marks marks={pieces.marks} />
      {pieces.plugs.map(({ machine: name, at: [x, y], isUpward, sideHeight, ...port }) => {
        const machine = entryOf(view.machines, name);
        const box = sideHeight
          ? boxAround([x + PLUG / 2, y], PLUG, sideHeight)
          : boxAround([x, y + (isUpward ? -PLUG : PLUG) / 2], PLUG);
        return (
          machine && (
            <Plug
              key={`${name} ${port.nic.name}`}
              machine={machine}
              port={port}
              style={box}
              isLabelled={isUpward}
              isVertical={!sideHeight}
              isUpward={isUpward}
            />
          )
        );
      })}
      <ServerLines parts={pieces.parts} />
      {scene.hasServices && <Moves />}
      {hasShots && <Shots />}
      {layout.floor.height > 0 && <Floor box={layout.floor} />}
    </>
  );
}
