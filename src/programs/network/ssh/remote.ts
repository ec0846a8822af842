import { credentialsFor, findUser } from '../../../machine/accounts';
import { lookup } from '../../../machine/files';
import { accountCredentials, findAccount, loginEnvironment } from '../../../shell/login';
import type { Process, SpawnOptions } from '../../../shell/process';
import { ClientError, type Session } from './client';

/**
 * ssh-copy-id runs this in the remote account, with the key as its input. grep and wc count differently only if the last line lacks its
 * newline. Machines without SELinux have no restorecon.
 */
export const APPEND_KEY = `set -e
keys=~/.ssh/authorized_keys
test -d ~/.ssh || mkdir -m 700 ~/.ssh
test -e "$keys" || install -m 600 /dev/null "$keys"
restorecon -R ~/.ssh 2> /dev/null || true
test "$(grep -c '' "$keys")" = "$(wc -l < "$keys")" || echo >> "$keys"
cat >> "$keys"`;

/** What sshd gives to the process that it starts for a session: the account, its shell and its environment. */
export function loginOptions(
  process: Process,
  session: Session,
  terminal: string | null,
): SpawnOptions & { executable: string } {
  const remote = process.world.machines[session.machine];
  const account = remote && findAccount(remote, session.user);
  if (!remote || !account) throw new ClientError(`Connection closed by ${session.address} port ${session.port}`);
  const ends = `${session.source} ${session.sourcePort}`;
  return {
    machine: session.machine,
    credentials: credentialsFor(remote, session.user) ?? accountCredentials(remote, account),
    env: {
      ...loginEnvironment(account, terminal),
      SSH_CLIENT: `${ends} ${session.port}`,
      SSH_CONNECTION: `${ends} ${session.address} ${session.port}`,
    },
    cwd: lookup(remote, account.home) ? account.home : '/',
    executable: findUser(remote, session.user)?.shell || '/bin/sh',
  };
}
