import { entryOf } from '../../../kernel/records';
import { type Attempt, traceRefused } from '../../../kernel/trace';
import { dialHost } from '../../../network/dial';
import { listenerAt } from '../../../network/sockets';
import { logIn } from '../../../servers/iscsid/session';
import { secretsOf } from '../../../servers/iscsid/settings';
import { sessionsOf } from '../../../servers/iscsid/state';
import { reportLuns, sendTargets } from '../../../servers/lio/login';
import { portalText } from '../../../servers/lio/sockets';
import { groupAt, lioOf } from '../../../servers/lio/state';
import type { Session } from '../../../world/iscsi';
import type { Portal, Settings } from '../../../world/lio';
import type { Machine } from '../../../world/machine';
import { type NodeRecord, nodeRecords, sameNode } from './database';

/** `settingsOf` reads the settings again, since correcting them is a repair. */
export const discoveryAttempt = (portal: Portal, settingsOf: (machine: Machine) => Settings): Attempt => ({
  kind: 'iscsi-discovery',
  target: portal.address,
  repeat: (copy) =>
    copy.transact((world, machine) => {
      const way = dialHost(copy, portal.address, portal.port);
      const server = way && entryOf(world.machines, way.machine);
      const name = machine.iscsi?.daemon?.name;
      if (!way || !server || !name) return false;

      const program = listenerAt(server, way.address, portal.port, 'tcp')?.process;
      if (program) return traceRefused('listener.other', server.name, `${portal.port}/tcp`, program);

      const secrets = secretsOf(settingsOf(machine), 'discovery.sendtargets');
      const offers = sendTargets(world, server, way.address, name, secrets);
      return offers !== undefined && (offers.length > 0 || traceRefused('target.none-offered', server.name, name));
    }),
});

/** A login with the record that `recordOf` finds. One that brings no LUN has failed its purpose. */
const loginAttempt = (target: string, recordOf: (machine: Machine) => NodeRecord | undefined): Attempt => ({
  kind: 'iscsi-login',
  target,
  repeat(copy) {
    const record = recordOf(copy.machine);
    if (!record) return false;

    const sid = copy.transact((world, machine) => logIn(world, machine, record));
    const session = sessionsOf(copy.machine).find((each) => each.sid === sid);
    const server = entryOf(copy.world.machines, session?.wire?.server ?? '');
    const group = session && server && groupAt(lioOf(server), session);
    if (!group) return false;

    const { initiator } = session;
    return reportLuns(group, initiator).length > 0 || traceRefused('lun.none', server.name, initiator, target);
  },
});

/** A login with a node record as it is stored at the time. */
export const storedLoginAttempt = (record: NodeRecord): Attempt => ({
  ...loginAttempt(record.target, (machine) => nodeRecords(machine).find((each) => sameNode(each, record))),
  path: `${record.iface} ${portalText(record.portal)}`,
});

/** A session that has lost its connection logs in again with the name and the settings that it began with. */
export const reloginAttempt = (session: Session): Attempt =>
  loginAttempt(session.target, () => ({
    ...session,
    settings: { ...session.settings, 'iface.initiatorname': session.initiator },
  }));
