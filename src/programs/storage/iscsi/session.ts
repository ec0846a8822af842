import { Status } from '../../../servers/iscsid/state';
import type { Session } from '../../../world/iscsi';
import { type Call, complaint } from './call';
import { nodeRecords, sameNode, versionOf } from './database';
import { activeSessions, actOn, logInTo } from './login';
import { operate } from './node';
import { heading, indented, sessionLines } from './reports';

const report = ({ process, given }: Call, sessions: readonly Session[], level: number) =>
  sessionLines(sessions, level, !!process.machine.iscsi?.daemon, given.has('show'));
const versions = ({ process }: Call) => [
  'iSCSI Transport Class version 2.0-870',
  `version ${versionOf(process.machine)}`,
];

function chosen({ process, given }: Call): Session[] {
  const word = given.value('sid');
  if (word === undefined) return activeSessions(process.machine);
  const sid = /^(?:\/sys\/.*session)?(\d+)/.exec(word)?.[1];
  if (!sid) throw complaint(Status.invalid, `invalid sid '${word}'`);
  const session = activeSessions(process.machine).find((each) => each.sid === Number(sid));
  if (!session)
    throw complaint(Status.sysfs, 'could not read session targetname: 5', `Could not get session info for sid ${sid}`);
  return [session];
}

export async function sessionMode(call: Call): Promise<void> {
  const { process, given } = call;
  const sessions = chosen(call);
  if (call.does('new')) {
    if (!given.has('sid'))
      throw complaint(Status.invalid, "session mode: Operation 'new' only allowed with specific session IDs");
    return logInTo(call, sessions, true);
  }
  if (await actOn(call, sessions)) return;
  if (given.has('sid') && !given.has('print'))
    return operate(
      call,
      nodeRecords(process.machine).filter((record) => sessions.some((session) => sameNode(session, record))),
    );
  const level = call.level(3);
  if (sessions.length === 0) throw complaint(Status.nothingFound, 'No active sessions.');
  await call.print(...(level === 3 ? versions(call) : []), ...report(call, sessions, level));
}

/** Over TCP each session is a SCSI host of its own. */
export async function hostMode(call: Call): Promise<void> {
  const level = call.level(4);
  const sessions = activeSessions(call.process.machine).filter(
    ({ host }) => host === Number(call.given.value('host') ?? host),
  );
  if (sessions.length === 0) throw complaint(Status.nothingFound, 'No iSCSI hosts.');
  if (level === 4) await call.print(...versions(call));
  for (const session of sessions) {
    const address = session.wire?.from.address ?? '<empty>';
    const device = session.settings['iface.net_ifacename'] ?? '<empty>';
    const facts = [
      'State: running',
      'Transport: tcp',
      'Initiatorname: <empty>',
      `IPaddress: ${address}`,
      'HWaddress: <empty>',
      `Netdev: ${device}`,
    ];
    if (level === 0) await call.print(`tcp: [${session.host}] ${address},[<empty>],${device} <empty>`);
    else await call.print(`Host Number: ${session.host}`, ...indented(facts));
    if (level > 1) await call.print(...indented([...heading('Sessions:'), ...report(call, [session], level - 1)]));
  }
}
