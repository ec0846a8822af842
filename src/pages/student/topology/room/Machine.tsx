import type { CSSProperties } from 'react';
import { useMessages } from '../../../messages';
import { diskMessages } from '../../disks/messages';
import { ConstraintTags } from '../constraints/ConstraintTags';
import { classes, useDrawing } from '../drawing';
import { NARROW } from '../labels';
import type { Unit } from '../layout/arrangement';
import { Countdown, waitOn } from '../mechanism/Countdown';
import { PlacementTags } from '../placement/PlacementTags';
import { withSbdTimers } from '../sbd/fencing';
import { shownChips } from '../scene/services';
import { partitionsIn } from '../scene/sides';
import { Disks, DiskUse } from './Disks';
import { DETAIL } from './detail';
import { Emblem } from './Emblem';
import { FaultTags } from './FaultTags';
import { FenceTags } from './FenceTags';
import { Fitted, HiddenCount } from './Fitted';
import { roomMessages } from './messages';
import { Nameplate, type ServerProps, stateOf } from './Nameplate';
import { PlannedParts } from './Planned';
import { Ports } from './Ports';
import { PowerButton } from './PowerButton';
import { ReplicaTags } from './Replication';
import { Resources } from './Resources';
import { WitnessTags } from './WitnessTags';

/** Below these heights a machine has less padding, then one line of text, and then smaller type. */
const HEIGHT = { low: 76, slim: 62, thin: 36 } as const;

const sizeClass = ({ box: { height }, row }: Unit) =>
  row
    ? 'is-machine-row'
    : classes(height < HEIGHT.low && 'is-low', height < HEIGHT.slim && 'is-slim', height < HEIGHT.thin && 'is-thin');

function styleOf({ box, padding, row }: Unit): CSSProperties {
  return { ...box, ...padding, ...(row && { '--name-top': `${row.nameTop}px` }) };
}

export function Machine({ unit }: { unit: Unit }) {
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
  const { view, scene, layout, selectedMachine, selectedResource } = useDrawing();
  const { name, power } = machine;
  const state = stateOf(machine, unit);
  // A figure of one mechanism draws the timers that it is about.
  const wait =
    scene.focus && scene.focus !== 'beliefs' ? undefined : withSbdTimers(view, waitOn(view, machine), scene.isDetailed);
  const { chips, omitted } = shownChips(view, scene, name, selectedResource);

  const isServing = scene.clients.some(({ targets, isServed }) => isServed && targets.includes(name));
  const isApart = unit.partition && partitionsIn(layout.units.filter(({ site }) => site === unit.site)).length > 1;
  return (
    <>
      <div
        className={classes(
          'chassis card',
          `state-${state}`,
          sizeClass(unit),
          (scene.focus || scene.hasStacks) && unit.box.width < NARROW && 'is-narrow',
          unit.isFolded && 'is-folded',
          isServing && 'is-serving',
          isApart && 'is-apart',
          (power === 'off' || power === 'crashed') && 'is-dark',
          (unit.partition ? !unit.partition.belief.quorate : unit.site && state === 'running') && 'is-blocked',
          name === selectedMachine && 'is-selected',
        )}
        data-machine={name}
        data-state={state}
        data-power={power}
        data-kind={unit.kind}
        data-side={scene.sides.get(name)}
        style={styleOf(unit)}
      >
        <Fitted size={unit.box} unrendered={omitted} neighbours={`${wait?.kind} ${power} ${machine.fence?.state}`}>
          <Nameplate unit={unit} machine={machine} />
          {scene.hasServices && <Resources machine={machine} chips={chips} />}
          <Disks unit={unit} />
          <HiddenCount />
          <FaultTags unit={unit} machine={machine} />
          <FenceTags unit={unit} machine={machine} />
          <ConstraintTags machine={name} />
          <PlacementTags machine={name} />
          <ReplicaTags machine={name} />
          {!scene.hasStacks && <DiskUse machine={name} />}
          <WitnessTags witness={machine} />
          <PlannedParts unit={unit} />
          {wait && scene.isDetailed && <Countdown wait={wait} />}
        </Fitted>
        {wait && !scene.isDetailed && <Countdown wait={wait} />}
        <div className="card-signs">
          <Emblem machine={machine} />
          <PowerButton machine={name} />
        </div>
      </div>
      <Ports unit={unit} machine={machine} />
    </>
  );
}
