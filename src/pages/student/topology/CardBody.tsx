import type { PublicView } from '../../../engine/view';
import type { MachineView } from '../../../views/cluster-view';
import { useMessages } from '../../messages';
import type { Column } from './arrange';
import { Control } from './Control';
import { chipsOn } from './chips';
import { Constraints } from './constraints/Constraints';
import { classes, NARROW, useDrawing } from './drawing';
import { fenceText } from './fence-text';
import { Glyph } from './Glyph';
import { TIMER_HEIGHT } from './layout';
import { Countdown } from './mechanism/Countdown';
import { recentShots } from './mechanism/conditions';
import { mechanismMessages } from './mechanism/messages';
import { Peers } from './mechanism/Peers';
import { Steps } from './mechanism/Steps';
import { strayShotAt } from './mechanism/shot-phase';
import { topologyMessages } from './messages';
import { ResourceChip } from './ResourceChip';
import { VirtualAddresses } from './VirtualAddresses';

/** More names than this are replaced by their count. */
const NAMES_MAX = 3;
const NOTE_HEIGHT = { narrow: 62, roomy: 37 } as const;
const LINE_HEIGHT = 23;

/** The nodes that have yet to notice that a machine's corosync is gone. */
function stillCounting({ mechanism, machines }: PublicView, { name, cluster }: MachineView): string[] {
  const ring = cluster ? undefined : mechanism.rings.find(({ members, lostAt }) => lostAt && members.includes(name));
  return Object.values(machines).flatMap((each) =>
    each.cluster && ring?.members.includes(each.name) ? each.name : [],
  );
}

export interface CardProps {
  readonly column: Column;
  /** The height reserved for resources and timers. */
  readonly room: number;
  /** The machines that it is cut off from, where no drawn link says so. */
  readonly cutOff: readonly string[];
}

/** What runs on a machine, what the others believe of it, and what it is waiting for. */
export function CardBody({ column: { machine, remote }, room, cutOff }: CardProps) {
  const t = useMessages(topologyMessages);
  const mechanism = useMessages(mechanismMessages);
  const { view, actions, column, isRoomy, selectedResource } = useDrawing();
  const { name, fence } = machine;
  const namesOf = (names: readonly string[]) =>
    names.length > NAMES_MAX ? t.topology.machines(names.length) : names.join(', ');
  const wait = view.mechanism.waits.find((each) => each.machine === name);
  // While a node races against its own fencing, its timer matters more. The wire shows who is after it.
  const fenced = fence && !(wait && fence.state === 'pending') && fenceText(fence, t);
  const stray = strayShotAt(view, name);
  const believers = stray || fenced ? [] : stillCounting(view, machine);
  const notes = [fenced, stray, believers.length > 0].filter(Boolean).length;
  const free =
    room - notes * NOTE_HEIGHT[isRoomy ? 'roomy' : 'narrow'] - (wait ? TIMER_HEIGHT + (column < NARROW ? 14 : 0) : 0);
  const { chips, hidden, height, isDense } = chipsOn(view, name, {
    column,
    isRoomy,
    room: free,
    selected: selectedResource,
  });
  const here = chips.flatMap(({ resource }) => [resource.id, ...resource.parts]).map((id) => id.replace(/@.*/, ''));
  const steps = view.mechanism.steps.filter((step) => step.machine === name && !here.includes(step.resource));
  const lines = Math.max(0, Math.floor((free - height) / LINE_HEIGHT));
  const departed = Object.values(view.resources).filter(({ movedFrom }) => movedFrom === name);
  const peers = machine.cluster?.members.filter((member) => member !== name);
  const spare = lines - Math.ceil(steps.length / (isRoomy ? 2 : 1)) - departed.length - cutOff.length;
  const pastShot = isRoomy && spare > 0 && !fence && recentShots(view).find(({ target }) => target === name);
  const hasSpareLine = isRoomy && !wait && spare > (pastShot ? 1 : 0);
  return (
    <div className={classes('card-body', isDense && 'is-dense')} style={{ minHeight: room }}>
      {remote && <p className="card-remote">{t.topology.remote(remote.kind, remote.host)}</p>}
      {believers.length > 0 && <p className="card-belief">{mechanism.stillCounted(namesOf(believers))}</p>}
      {fenced && (
        <p className={classes(fence.hasMissed ? 'card-belief' : 'card-fence', `is-${fence.state}`)}>
          <strong>
            {!fence.hasMissed && <Glyph name="bolt" />} {fenced.who}
          </strong>{' '}
          {fenced.why}
        </p>
      )}
      {stray && (
        <p className="card-fence">
          <strong>
            <Glyph name="bolt" /> {mechanism.stray(stray.by, stray.target)}
          </strong>
        </p>
      )}
      {chips.map((chip) => (
        <ResourceChip key={chip.key} chip={chip} />
      ))}
      {!machine.site && view.sites.length === 0 && <VirtualAddresses machine={name} />}
      {hidden > 0 && (
        <Control className="chip-more" onClick={actions.select && (() => actions.select?.(name))}>
          {t.resource.more(hidden)}
        </Control>
      )}
      <Constraints machine={name} />
      <Steps steps={steps.slice(0, lines * (isRoomy ? 2 : 1))} />
      {departed.slice(0, Math.min(lines, NAMES_MAX - 1)).map(({ id, places }) => (
        <p className="chip-ghost" key={id}>
          {t.resource.moved(id.replace(/@.*/, ''), places[0]?.machine ?? '')}
        </p>
      ))}
      {pastShot && (
        <p className="chip-ghost">
          <Glyph name="bolt" /> {mechanism.wasFenced(pastShot.by)}
        </p>
      )}
      {cutOff.length > 0 && (
        <p className="card-cut" title={cutOff.join(', ')}>
          {t.topology.cutOff(namesOf(cutOff))}
        </p>
      )}
      {wait && <Countdown wait={wait} />}
      {peers && hasSpareLine && selectedResource === null && <Peers names={namesOf(peers)} />}
    </div>
  );
}
