/** The way of a login, from top to bottom: target, portal, ACL and session. */
import { exists } from '../../machine/files';
import { connect, reach } from '../../network/reach';
import { listenerAt } from '../../network/sockets';
import { discoveryPortals, nodeRecords } from '../../programs/storage/iscsi/database';
import { configuredName, NAME_FILE, setting } from '../../servers/iscsid/settings';
import { sessionsOf } from '../../servers/iscsid/state';
import { isOn } from '../../servers/lio/settings';
import { isWildcard, portalText } from '../../servers/lio/sockets';
import { lioOf } from '../../servers/lio/state';
import type { Session } from '../../world/iscsi';
import type { Portal, PortalGroup, Target } from '../../world/lio';
import type { Machine } from '../../world/machine';
import { presentedName } from '../storage/sessions';
import { type DiagramContext, namesOf } from './context';
import { cellsOf, type DiagramRow, type Mark, marks, type Tone } from './diagram';

const SESSION_TONES: Record<Session['state'], Tone> = { NEW: 'warn', LOGGED_IN: 'good', FAILED: 'warn', FREE: 'bad' };
const UNUSED_ACLS_MAX = 4;

const isInitiator = (machine: Machine) =>
  machine.power === 'running' && (!!machine.iscsi || exists(machine, NAME_FILE) || exists(machine, '/usr/sbin/iscsid'));

const recordsOf = (machine: Machine, wwn: string) => nodeRecords(machine).filter(({ target }) => target === wwn);

export function iscsiRows(context: DiagramContext): DiagramRow[] {
  const served = Object.values(context.world.machines).flatMap((server) =>
    lioOf(server)
      .targets.toReversed()
      .map((target) => ({ server, target })),
  );
  const known = context.machines.filter(isInitiator).flatMap((each) => [...sessionsOf(each), ...nodeRecords(each)]);
  const unserved = [...new Set(known.map(({ target }) => target))].filter(
    (wwn) => !served.some(({ target }) => target.wwn === wwn),
  );
  const note: Mark = { id: 'unserved', tone: 'bad', text: context.t.iscsi.unserved };
  const hasSeveralServers = new Set(served.map(({ server }) => server)).size > 1;

  return [
    ...served.flatMap(({ server, target }) => servedRows(context, server, target, hasSeveralServers)),
    ...unserved.flatMap((wwn) => [targetRow(context, wwn, wwn, [note]), sessionRow(context, wwn, wwn)]),
  ];
}

function servedRows(context: DiagramContext, server: Machine, target: Target, namesServer: boolean): DiagramRow[] {
  const t = context.t.iscsi;
  const { wwn, groups } = target;
  const id = namesServer ? `${server.name} ${wwn}` : wwn;
  const notes = marks(
    namesServer && { id: 'server', tone: 'plain', text: server.name },
    groups.length === 0 && { id: 'groups', tone: 'warn', text: t.noGroup, isDiagnostic: true },
    ...groups.map(
      ({ tag, enabled }): Mark | false =>
        !enabled && { id: `tpg${tag}`, tone: 'bad', code: `tpg${tag}`, text: t.disabled, isDiagnostic: true },
    ),
  );
  const gates = groups.toReversed().flatMap((group) => {
    const rows = [...portalRows(context, server, wwn, group), aclRow(context, wwn, group)];
    return rows.map((row) => ({ ...row, id: `${id} ${group.tag} ${row.id}` }));
  });
  return [targetRow(context, id, wwn, notes), ...gates, sessionRow(context, id, wwn)];
}

function targetRow({ machines, t: { iscsi: t } }: DiagramContext, id: string, wwn: string, notes: Mark[]): DiagramRow {
  const cells = cellsOf(machines, (machine): Mark[] => {
    if (machine.power !== 'running') return [];
    if (!isInitiator(machine)) return [{ id: 'record', tone: 'absent', text: t.noInitiator }];
    const records = recordsOf(machine, wwn);
    if (records.length === 0) return [{ id: 'record', tone: 'absent', text: t.undiscovered }];
    const isManual = records.every((record) =>
      [setting(record, 'startup'), setting(record, 'conn[0].startup')].every((when) => when === 'manual'),
    );
    return marks(
      { id: 'record', tone: 'plain', text: t.discovered },
      isManual && { id: 'startup', tone: 'warn', text: t.manual, isDiagnostic: true },
    );
  });
  return { id, kind: 'target', depth: 0, label: t.target, name: wwn, notes, cells };
}

function portalRows(context: DiagramContext, server: Machine, wwn: string, { portals }: PortalGroup): DiagramRow[] {
  const t = context.t.iscsi;
  const row = { kind: 'portal', depth: 1, label: t.portal } as const;
  if (portals.length === 0)
    return [{ ...row, id: 'portal', notes: [{ id: 'none', tone: 'warn', text: t.none }], cells: [] }];

  const own = server.network.nics.flatMap(({ addresses }) => addresses);
  const isOwn = (address: string) => own.some((each) => each.address === address);
  const usual = own.find(({ origin, address }) => origin === 'static' && !address.includes(':')) ?? own[0];
  /** A wildcard portal is tried at the addresses that the initiator knows it by. */
  const addressesFor = (machine: Machine, portal: Portal): string[] => {
    if (!isWildcard(portal)) return [portal.address];
    const recorded = recordsOf(machine, wwn).map((record) => record.portal);
    const known = recorded.length > 0 ? recorded : discoveryPortals(machine).filter(({ address }) => isOwn(address));
    return [...new Set((known.length > 0 || !usual ? known : [usual]).map(({ address }) => address))];
  };

  return portals.toReversed().map((portal) => {
    const isForeign =
      server.kind === 'guest' && !isWildcard(portal) && !isOwn(portal.address) && !portal.address.startsWith('127.');
    return {
      ...row,
      id: portalText(portal),
      name: portalText(portal),
      notes: marks(
        isForeign && { id: 'foreign', tone: 'warn', text: t.foreignAddress(server.name), isDiagnostic: true },
      ),
      cells: cellsOf(context.machines.filter(isInitiator), (machine) =>
        addressesFor(machine, portal).map((address) => ({
          id: address,
          isDiagnostic: true,
          ...tryPortal(context, machine, server, { ...portal, address }),
        })),
      ),
    };
  });
}

function tryPortal(
  context: DiagramContext,
  from: Machine,
  server: Machine,
  { address, port }: Portal,
): Omit<Mark, 'id'> {
  const t = context.t.iscsi;
  const way = reach(context.world, from.name, address);
  if (
    way.kind !== 'connected' ||
    !Object.hasOwn(context.world.machines, way.machine) ||
    !listenerAt(server, address, port, 'tcp')
  )
    return { tone: 'bad', code: address, text: t.unreachable };
  if (way.machine !== server.name) return { tone: 'bad', code: address, text: t.answeredBy(way.machine) };
  return connect(context.world, from.name, address, port, 'tcp').kind === 'connected'
    ? { tone: 'plain', text: t.reachable }
    : { tone: 'bad', text: t.filtered };
}

function aclRow({ machines, t: { iscsi: t } }: DiagramContext, wwn: string, group: PortalGroup): DiagramRow {
  const initiators = machines.filter(isInitiator);
  const isOpen = isOn(group, 'generate_node_acls');
  const cells = cellsOf(initiators, (machine) => {
    const code = presentedName(machine);
    const twins = initiators.filter((other) => other !== machine && presentedName(other) === code);
    // Until it has discovered the target, a machine may not be meant to use it.
    const refused = recordsOf(machine, wwn).length > 0 ? 'bad' : 'absent';
    const verdict = (): Omit<Mark, 'id'> => {
      if (code === '') return { tone: refused, text: t.noName };
      if (!isOpen && !group.acls.some((acl) => acl.wwn === code)) return { tone: refused, code, text: t.noAcl };
      return twins.length > 0 ? { tone: 'warn', code, text: t.sameName(namesOf(twins)) } : { tone: 'plain', code };
    };
    const isOutdated = code !== configuredName(machine).toLowerCase();
    return marks(
      { id: 'name', isDiagnostic: true, ...verdict() },
      isOutdated && { id: 'outdated', tone: 'warn', text: t.oldName, isDiagnostic: true },
    );
  });

  const unused = group.acls.toReversed().filter((acl) => !machines.some((each) => presentedName(each) === acl.wwn));
  const unusedNotes: Mark[] =
    unused.length > UNUSED_ACLS_MAX
      ? [{ id: 'unused', tone: 'absent', text: t.unusedAcls(unused.length) }]
      : unused.map((acl) => ({ id: acl.wwn, tone: 'absent', code: acl.wwn, text: t.unusedAcl }));
  const hasChap = [group, ...group.acls].some(({ attributes }) => attributes.authentication === '1');
  const notes = marks(
    { id: 'count', tone: 'plain', text: isOpen ? t.open : group.acls.length > 0 ? t.acls(group.acls.length) : t.none },
    hasChap && { id: 'chap', tone: 'plain', text: 'CHAP' },
    ...unusedNotes.map((note) => ({ ...note, isDiagnostic: true })),
  );
  return { id: 'acl', kind: 'acl', depth: 1, label: 'ACL', notes, cells };
}

function sessionRow({ machines, t: { iscsi: t } }: DiagramContext, id: string, wwn: string): DiagramRow {
  const cells = cellsOf(machines.filter(isInitiator), (machine): Mark[] => {
    const sessions = sessionsOf(machine).filter(({ target }) => target === wwn);
    if (sessions.length === 0) return [{ id: 'none', tone: 'absent', text: t.noSession }];
    return sessions.map(({ portal, iface, state, silent }) => ({
      id: `${portalText(portal)} ${iface}`,
      tone: silent ? 'warn' : SESSION_TONES[state],
      code: sessions.length > 1 ? portal.address : undefined,
      text: silent ? t.silent : t.sessions[state],
    }));
  });
  return { id: `${id} sessions`, kind: 'session', depth: 1, label: t.session, notes: [], cells };
}
