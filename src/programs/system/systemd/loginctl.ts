import { findUser } from '../../../machine/accounts';
import { removeFileIfThere } from '../../../machine/files';
import type { Process } from '../../../shell/process';
import type { LoginRecord } from '../../../world/machine';
import { failWith } from '../../kit/errors';
import { storeFile } from '../../kit/store-file';
import { table } from '../../kit/table';
import { filled } from '../../kit/table-styles';
import { verbTable } from '../../kit/verbs';
import { openLogins } from '../accounts/logins';
import { timestamp, unixTime } from './format';
import { print, type RunTool, tool } from './tool';

const uidOf = (process: Process, user: string) => String(findUser(process.machine, user)?.uid ?? 0);

function sessions(process: Process): string {
  const logins = openLogins(process);
  if (logins.length === 0) return 'No sessions.\n';
  const right = { align: 'right', minWidth: 4 } as const;
  const columns = [{ ...right, heading: 'SESSION' }, { ...right, heading: 'UID' }, 'USER', 'SEAT', 'TTY'];
  const rows = logins.map(({ user, line }, at) => [String(at + 1), uidOf(process, user), user, '', line]);
  return `${table(filled, columns, rows)}\n${logins.length} sessions listed.\n`;
}

function users(process: Process): string {
  const names = [...new Set(openLogins(process).map(({ user }) => user))];
  if (names.length === 0) return 'No users.\n';
  const rows = names.map((name) => [uidOf(process, name), name]);
  return `${table(filled, [{ heading: 'UID', align: 'right', minWidth: 3 }, 'USER'], rows)}\n${names.length} users listed.\n`;
}

/** A verb for each of the sessions that its operands number. */
const forSessions =
  (act: (process: Process, login: LoginRecord, id: string) => Promise<unknown>): RunTool =>
  async (process, _given, ids) => {
    for (const id of ids) {
      const login = openLogins(process)[Number(id) - 1];
      if (!login) return failWith(process, `Failed to get session path: No session '${id}' known`);
      await act(process, login, id);
    }
    return 0;
  };

/** A verb for each of the users that it names, or for who types it. */
const forUsers =
  (act: (process: Process, user: string) => Promise<unknown> | unknown): RunTool =>
  async (process, _given, names) => {
    for (const name of names.length > 0 ? names : [process.credentials.user]) {
      if (!findUser(process.machine, name)) return failWith(process, `Failed to look up user ${name}: No such process`);
      await act(process, name);
    }
    return 0;
  };

const showSession = forSessions((process, login, id) => {
  const properties = {
    Id: id,
    User: uidOf(process, login.user),
    Name: login.user,
    Timestamp: timestamp(process, unixTime(process, login.since)),
    TTY: login.line,
    Remote: login.from ? 'yes' : 'no',
    ...(login.from ? { RemoteHost: login.from } : {}),
    Service: login.from ? 'sshd' : 'login',
    Type: 'tty',
    Class: 'user',
    Active: 'yes',
    State: 'active',
    IdleHint: 'no',
    LockedHint: 'no',
  };
  const lines = Object.entries(properties).map(([name, value]) => `${name}=${value}\n`);
  return process.stdout.write(lines.join(''));
});

const lingerFile = (user: string) => `/var/lib/systemd/linger/${user}`;

export const loginVerbs = verbTable<RunTool>({
  'list-sessions  Show who is logged in': print(sessions),
  'show-session ID...  Show properties of sessions': showSession,
  'terminate-session ID...  End sessions with all that runs in them': forSessions((process, { line }) =>
    process.run(['pkill', '-KILL', '-t', line]),
  ),
  'list-users  Show the same, each once': print(users),
  'enable-linger [USER...]  Let services of users run without a session': forUsers((process, user) =>
    storeFile(process, lingerFile(user), '', { makeParents: true }),
  ),
  'disable-linger [USER...]  Take that back': forUsers((process, user) =>
    process.transact((world, machine) => removeFileIfThere(machine, lingerFile(user), world.epoch + world.now)),
  ),
  'terminate-user USER...  End all that runs for users': forUsers((process, user) =>
    process.run(['pkill', '-KILL', '-u', user]),
  ),
});

export const loginctl = tool('Shows who is logged in, and ends their sessions.', loginVerbs);
