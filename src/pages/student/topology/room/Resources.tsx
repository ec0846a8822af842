import type { MachineView } from '../../../../views/cluster-view';
import { useMessages } from '../../../messages';
import { type Chip, plainId } from '../chips';
import { useDrawing } from '../drawing';
import { Steps } from '../mechanism/Steps';
import { topologyMessages } from '../messages';
import { ResourceChip } from '../ResourceChip';
import { movesOf } from '../scene/services';
import { ServerChips } from '../services/ServerRoles';
import { DETAIL } from './detail';
import { roomMessages } from './messages';
import { Tag } from './Tag';

const DEPARTED_MAX = 2;

/** What runs on a machine, what is about to, and what has left it. */
export function Resources({ machine, chips }: { machine: MachineView; chips: readonly Chip[] }) {
  const { name, site, cluster } = machine;
  const t = useMessages(topologyMessages).resource;
  const { stillHas, stillRuns } = useMessages(roomMessages);
  const { view, scene } = useDrawing();
  const resources = Object.values(view.resources);
  const here = chips.flatMap(({ resource }) => [resource.id, ...resource.parts]).map(plainId);
  const devices = resources.flatMap(({ id, isFenceDevice }) => (isFenceDevice ? plainId(id) : []));
  const steps = view.mechanism.steps.filter(
    ({ machine, resource }) => machine === name && !here.includes(resource) && !devices.includes(resource),
  );
  // No resource stands for keepalived's address, or for one that a node has kept after it left its cluster.
  const hasChip = (address: string) =>
    resources.some((each) => each.address === address && each.places.some(({ machine }) => machine === name));
  const addresses = view.clients.filter(
    ({ address, holders }) => holders.includes(name) && !hasChip(address) && (!cluster || holders.length > 1),
  );
  const guests = scene.isDetailed
    ? []
    : view.roles.guests.flatMap((guest) => (guest.machine === name ? guest.name : []));
  const unlisted = view.health.violations.flatMap(({ kind, what, machines }) =>
    kind === 'active-twice' && machines.includes(name) && ![...here, ...guests].includes(what) ? what : [],
  );
  const departed =
    addresses.length + unlisted.length > 0
      ? []
      : movesOf(view)
          .filter(({ from }) => from === name)
          .slice(0, DEPARTED_MAX);
  return (
    <>
      {chips.map((chip, at) => (
        <ResourceChip key={chip.key} chip={chip} isFirst={at === 0 && !chips.some(({ isNamed }) => isNamed)} />
      ))}
      {unlisted.length > 0 && (
        <Tag isEssential tone="danger" detail="timer">
          {stillRuns(unlisted.join(', '))}
        </Tag>
      )}
      {addresses.map(({ address, holders }) => (
        <Tag
          key={address}
          isEssential
          tone={site ? (holders.length > 1 ? 'danger' : 'warn') : 'service'}
          detail="trouble"
        >
          {site ? stillHas(address) : address}
        </Tag>
      ))}
      <ServerChips machine={machine} chips={chips} />
      {scene.isDetailed && <Steps steps={steps} />}
      {departed.map(({ service, to }) => (
        <p key={service} className="vacancy" data-detail={DETAIL.step} title={t.moved(service, to)}>
          <span className={scene.isDetailed ? undefined : 'spoken'}>{t.moved(service, to)}</span>
        </p>
      ))}
    </>
  );
}
