import { useMessages } from '../../../messages';
import { useDrawing } from '../drawing';
import { lengthOf } from '../layout/geometry';
import { gapRoute } from '../layout/routes';
import { Wire, Wires } from '../mechanism/Wire';
import { serviceMessages } from '../services/messages';
import { replicatedGroupsOf } from '../services/role-groups';
import { DETAIL } from './detail';
import { Tag } from './Tag';

const ARROW_MIN = 10;

/** A machine's role in each mirrored volume, replicated database, guest and VRRP instance. */
export function ReplicaTags({ machine }: { machine: string }) {
  const { view, scene } = useDrawing();
  const groups = replicatedGroupsOf(view, useMessages(serviceMessages));
  // Under Pacemaker, the resources tell the roles. Routers and running guests have chips of their own.
  const isUntold = (key: string) =>
    scene.hasServices &&
    !view.roles.routers.some(({ address }) => address === key) &&
    (view.roles.guests.some(({ name }) => name === key)
      ? view.roles.guests.some((guest) => guest.name === key && guest.machine === machine && guest.state !== 'running')
      : Object.keys(view.resources).length === 0);

  return groups.flatMap(({ key, name, tone, members }) =>
    members
      .filter((member) => member.machine === machine)
      .map(({ role, detail, loss, state, isApart }) => (
        <Tag
          key={`${key} ${role} ${detail}`}
          tone={tone === 'bad' || loss ? 'danger' : isApart ? 'warn' : state === 'primary' ? 'storage' : 'plain'}
          detail={tone === 'bad' || loss ? 'trouble' : 'resource'}
          title={`${name}: ${role}, ${detail}`}
          isEssential={isUntold(key) || (Boolean(loss) && !view.orders)}
          data-role={machine}
        >
          {role}{' '}
          {(loss || (scene.isDetailed && detail)) && (
            <small data-detail={loss ? DETAIL.fault : DETAIL.role}>({loss || detail})</small>
          )}
        </Tag>
      )),
  );
}

/** Between neighbours that replicate, an arrow in the direction of the data, or a broken line. */
export function ReplicationArrows() {
  const { view, scene, layout } = useDrawing();
  const [group] = replicatedGroupsOf(view, useMessages(serviceMessages));
  const isMigrating = view.roles.guests.some(({ state }) => state === 'arriving');
  if (!group || !(scene.isDetailed || isMigrating)) return null;

  return (
    <Wires>
      {layout.units.map((lower, at) => {
        const upper = layout.units[at - 1];
        const above = group.members.find(({ machine }) => machine === upper?.key);
        const below = group.members.find(({ machine }) => machine === lower.key);
        if (!above || !below || !upper) return null;

        const down = gapRoute(layout, upper, lower, 0.82);
        if (lengthOf(down) < ARROW_MIN) return null;

        if (below.source === above.machine) return <Wire key={lower.key} points={down} tone="storage" end="arrow" />;
        if (above.source === below.machine)
          return <Wire key={lower.key} points={down.toReversed()} tone="storage" end="arrow" />;
        return group.tone === 'warn' && <Wire key={lower.key} points={down} tone={group.tone} end="cross" isDashed />;
      })}
    </Wires>
  );
}
