import { entryOf } from '../../../../kernel/records';
import type { MachineView } from '../../../../views/cluster-view';
import { useMessages } from '../../../messages';
import { recentFencings } from '../aftermath';
import { useDrawing } from '../drawing';
import { fenceText } from '../fence-text';
import type { Unit } from '../layout/arrangement';
import { mechanismMessages } from '../mechanism/messages';
import { phaseMessages } from '../mechanism/phase-messages';
import { phaseOf, strayShotAt } from '../mechanism/shot-phase';
import { topologyMessages } from '../messages';
import { fencingGlyphOf } from '../sbd/fencing';
import { deviceOf, PATH_GLYPHS, toneOf } from '../subjects/fencing/path-groups';
import { DETAIL } from './detail';
import { roomMessages } from './messages';
import { Tag } from './Tag';

/** Who fences a machine or has fenced it, and with which devices that can be done. */
export function FenceTags({ unit, machine }: { unit: Unit; machine: MachineView }) {
  const t = useMessages(roomMessages);
  const mechanism = useMessages(mechanismMessages);
  const { view, scene, fencePaths } = useDrawing();
  const { name } = machine;

  const stray = strayShotAt(view, name);
  const past = recentFencings(view).find(({ target }) => target === name);
  const fencing = view.sites.find(({ site }) => site === unit.site)?.fencing;
  const devices = fencing && fencing !== 'off' ? fencing : {};
  // A cluster without any device is the headline's subject, and not one machine's.
  const isLeftOut = !entryOf(devices, name)?.length && Object.values(devices).some(({ length }) => length > 0);
  const paths = fencePaths?.find((node) => node.machine === name)?.paths ?? [];
  return (
    <>
      <Fencing machine={machine} />
      {stray && (
        <Tag isEssential tone="danger" detail="timer" glyph="bolt">
          {mechanism.stray(stray.by, stray.target)}
        </Tag>
      )}
      {past && (
        <Tag tone="plain" detail="reason" glyph={fencingGlyphOf(view, name)}>
          {mechanism.wasFenced(past.by)}
        </Tag>
      )}
      {isLeftOut && unit.remote?.kind !== 'guest' && (
        <Tag tone="warn" detail="role" glyph="warning" isEssential={scene.hasFenceDevices}>
          {t.noFenceDevice}
        </Tag>
      )}
      {[...new Set(paths.flatMap((path) => deviceOf(path) ?? []))].map((device) => {
        const tone = toneOf(paths.filter((path) => deviceOf(path) === device));
        return (
          <Tag
            key={device}
            isEssential
            tone={tone}
            detail={tone === 'bad' ? 'resource' : 'role'}
            glyph={PATH_GLYPHS[tone]}
          >
            {device}
          </Tag>
        );
      })}
    </>
  );
}

/** The label of the arrow that points at a machine. */
function Fencing({ machine: { name, fence } }: { machine: MachineView }) {
  const t = useMessages(topologyMessages);
  const phases = useMessages(phaseMessages);
  const { view } = useDrawing();
  const shot = view.mechanism.shots.find(({ target }) => target === name);
  const phase = shot && phaseOf(view, shot);

  if (!fence)
    return (
      shot &&
      phase && (
        <Tag tone="plain" detail="reason" glyph={fencingGlyphOf(view, name)} data-shot={name}>
          {shot.by} → {name} · {phases[phase]}
        </Tag>
      )
    );

  const { who, why } = fenceText(fence, t);
  const tone = ({ pending: 'warn', done: 'bad', failed: 'danger' } as const)[fence.state];
  const note = fence.hasMissed ? why : [shot?.device, phase === 'delayed' && phases[phase]].filter(Boolean).join(', ');
  return (
    <Tag
      tone={fence.hasMissed ? 'danger' : tone}
      detail="timer"
      glyph={fencingGlyphOf(view, name)}
      title={why}
      isEssential={fence.hasMissed}
      data-shot={name}
    >
      {fence.hasMissed ? `${who}.` : who}{' '}
      {note && (
        <small data-detail={fence.hasMissed ? DETAIL.fault : DETAIL.role}>{fence.hasMissed ? note : `(${note})`}</small>
      )}{' '}
      {fence.state === 'done' && !fence.hasMissed && why && <small data-detail={DETAIL.reason}>{why}</small>}
    </Tag>
  );
}
