import { findGroup, findUser } from '../../machine/accounts';
import { peekInode } from '../../machine/files';
import { liveCib } from '../../pacemaker/cib/live';
import type { Machine } from '../../world/machine';
import { descendant } from '../../xml/walk';

export interface AlertFacts {
  /** The owner (`user:group`) of each executable file in /var/lib/pacemaker, by file name. */
  readonly agents: Readonly<Record<string, string>>;
  /** Paths of the cluster's alerts. */
  readonly paths: readonly string[];
  /** The text of root's mailbox. */
  readonly mail: string;
}

export function alertFacts(machine: Machine): AlertFacts {
  const [folder, mailbox] = [peekInode(machine, '/var/lib/pacemaker'), peekInode(machine, '/var/spool/mail/root')];
  const agents = Object.entries(folder?.kind === 'directory' ? folder.entries : {})
    .filter(([, { kind, mode }]) => kind === 'file' && mode & 0o100)
    .map(([name, { uid, gid }]) => [name, `${findUser(machine, uid)?.name}:${findGroup(machine, gid)?.name}`]);
  const cib = liveCib(machine);
  return {
    agents: Object.fromEntries(agents),
    paths: ((cib && descendant(cib, 'configuration', 'alerts'))?.children ?? []).map(
      ({ attributes }) => attributes.path ?? '',
    ),
    mail: mailbox?.kind === 'file' ? mailbox.content : '',
  };
}
