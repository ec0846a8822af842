import type { CSSProperties } from 'react';
import { useMessages } from '../../../messages';
import { diskMessages } from '../../disks/messages';
import { chipsOn } from '../chips';
import { ConstraintTags } from '../constraints/ConstraintTags';
import { classes, useDrawing } from '../drawing';
import type { Unit } from '../layout/layout';
import { Countdown, waitOn } from '../mechanism/Countdown';
import { strayShotAt } from '../mechanism/shot-phase';
import { Disks, DiskUse } from './Disks';
import { DETAIL } from './detail';
import { FaultTags } from './FaultTags';
import { FenceTags } from './FenceTags';
import { Fitted, HiddenCount } from './Fitted';
import { roomMessages } from './messages';
import { Nameplate, type ServerProps, stateOf } from './Nameplate';
import { PlannedParts } from './Planned';
import { labelLengthOf, Ports } from './Ports';
import { PowerCords } from './Power';
import { ReplicaTags } from './Replication';
import { Resources } from './Resources';
import { WitnessTags } from './WitnessTags';

/** Lower than this, a chassis has one line of text. */
const SLIM_BELOW = 44;
const TALL_FROM = 92;
/** With this much room, the sockets have their names beside them. */
const LABELLED_FROM = { pitch: 14, width: 230 } as const;

const sizeClass = ({ box: { height } }: Unit) => (height < SLIM_BELOW ? 'is-slim' : height >= TALL_FROM && 'is-tall');

/** A piece of equipment in its rack. */
export function Chassis({ unit }: { unit: Unit }) {
  return unit.machine ? <Server unit={unit} machine={unit.machine} /> : <Enclosure unit={unit} />;
}

/** Shared disks without a machine of their own, or something that the lab has yet to build. */
function Enclosure({ unit }: { unit: Unit }) {
  const t = useMessages(roomMessages);
  const { disks } = useMessages(diskMessages);
  const isPlanned = !unit.disks?.length;
  return (
    <div
      className={classes('chassis', isPlanned && 'is-planned', sizeClass(unit))}
      data-kind={unit.kind}
      style={unit.box}
    >
      <Fitted size={unit.box}>
        <p className="card-head" data-detail={isPlanned ? undefined : DETAIL.fault}>
          {isPlanned ? t.toBuild(t.equipment[unit.kind]) : <b className="card-name">{disks}</b>}
        </p>
        <Disks unit={unit} />
        <PlannedParts unit={unit} />
        <HiddenCount />
      </Fitted>
    </div>
  );
}

function Server({ unit, machine }: ServerProps) {
  const { view, subject, selectedMachine, selectedResource } = useDrawing();
  const { name, fence } = machine;
  const state = stateOf(machine, unit);
  const wait = waitOn(view, machine);
  const { chips, omitted } = subject === 'cluster' ? chipsOn(view, name, selectedResource) : { chips: [], omitted: 0 };
  const isLabelled = unit.pitch >= LABELLED_FROM.pitch && unit.box.width >= LABELLED_FROM.width;
  return (
    <>
      <div
        className={classes(
          'chassis card',
          `state-${state}`,
          sizeClass(unit),
          isLabelled && 'has-labels',
          ((fence && !fence.hasMissed) || strayShotAt(view, name)) && 'is-fenced',
          machine.power === 'off' && 'is-dark',
          (unit.partition ? !unit.partition.belief.quorate : unit.site && state === 'running') && 'is-blocked',
          name === selectedMachine && 'is-selected',
        )}
        data-machine={name}
        data-state={state}
        data-kind={unit.kind}
        style={{ ...unit.box, '--label-length': labelLengthOf(unit) } as CSSProperties}
      >
        <Fitted size={unit.box} unrendered={omitted}>
          <Nameplate unit={unit} machine={machine} />
          <FaultTags unit={unit} machine={machine} />
          <FenceTags unit={unit} machine={machine} />
          {subject === 'cluster' && <Resources machine={machine} chips={chips} />}
          <Disks unit={unit} />
          <HiddenCount />
          <ConstraintTags machine={name} />
          <ReplicaTags machine={name} />
          <DiskUse machine={name} />
          <WitnessTags witness={machine} />
          <PlannedParts unit={unit} />
          {wait && <Countdown wait={wait} />}
        </Fitted>
      </div>
      <div className={classes('sockets', machine.power === 'off' && 'is-off')}>
        <Ports unit={unit} machine={machine} isLabelled={isLabelled} />
        <PowerCords unit={unit} machine={machine} />
      </div>
    </>
  );
}
