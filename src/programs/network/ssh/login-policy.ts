import { tracePassed, traceRefused } from '../../../kernel/trace';
import {
  checkPassword,
  dayNumber,
  findGroup,
  findShadow,
  findUser,
  groupsOf,
  hasPassword,
} from '../../../machine/accounts';
import { profileOf } from '../../../machine/distribution/profile';
import { lookup, readFileIfThere } from '../../../machine/files';
import { inPrefix, parseCidr } from '../../../network/addresses';
import { fnmatch } from '../../../shell/fnmatch';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import type { PublicKey } from './keys';
import { SSH_UNITS } from './server';

/** What sshd_config says of one user's login from one address. */
export interface LoginPolicy {
  permitRootLogin: 'yes' | 'no' | 'prohibit-password';
  passwordAuthentication: boolean;
  pubkeyAuthentication: boolean;
  strictModes: boolean;
  authorizedKeysFiles: string[];
  /** Why the lists of users and groups keep the user out, in the words of sshd's log. */
  exclusion: string | undefined;
  gssapi: boolean;
}

/** Whether an entry of AllowUsers or DenyUsers, `USER` or `USER@ADDRESS` with wildcards or a prefix, means a login. */
function namesLogin(entry: string, user: string, source: string): boolean {
  const [name = '', from = '*'] = entry.split('@');
  const network = from.includes('/') ? parseCidr(from) : null;
  return fnmatch(name, user) && (network ? inPrefix(source, network.address, network.prefix) : fnmatch(from, source));
}

/** The settings that sshd read when it was started or reloaded. */
function runningSettings(machine: Machine): Map<string, string[]> {
  const settings = SSH_UNITS.map((unit) => machine.units[unit]?.settings).find(Boolean);
  return new Map(Object.entries(settings ?? {}).map(([name, text]) => [name, text.split('\n')]));
}

/** The first value of a keyword counts, except that the lists of users and groups add up. */
export function loginPolicy(machine: Machine, userName: string, source: string): LoginPolicy {
  const values = runningSettings(machine);
  const first = (name: string) => values.get(name)?.[0];
  const yes = (name: string) => first(name)?.toLowerCase() !== 'no';
  const isListed = (list: string, matches: (entry: string) => boolean) =>
    values.get(list)?.join(' ').split(/\s+/).some(matches);
  const user = findUser(machine, userName);
  const groups = user ? groupsOf(machine, user).map((gid) => findGroup(machine, gid)?.name ?? '') : [];
  const byUser = (entry: string) => namesLogin(entry, userName, source);
  const byGroup = (entry: string) => groups.some((group) => fnmatch(entry, group));
  const exclusions = [
    isListed('denyusers', byUser) && 'listed in DenyUsers',
    isListed('allowusers', byUser) === false && 'not listed in AllowUsers',
    isListed('denygroups', byGroup) && 'a group is listed in DenyGroups',
    isListed('allowgroups', byGroup) === false && "none of user's groups are listed in AllowGroups",
  ];
  const root = first('permitrootlogin')?.toLowerCase();
  return {
    permitRootLogin: root === 'yes' || root === 'no' ? root : 'prohibit-password',
    passwordAuthentication: yes('passwordauthentication'),
    pubkeyAuthentication: yes('pubkeyauthentication'),
    strictModes: yes('strictmodes'),
    authorizedKeysFiles: (first('authorizedkeysfile') ?? '.ssh/authorized_keys .ssh/authorized_keys2').split(/\s+/),
    exclusion: exclusions.find((each) => typeof each === 'string'),
    gssapi: profileOf(machine).ssh.gssapi && yes('gssapiauthentication'),
  };
}

/** What PAM tells a user whom it turns away after authentication: /etc/nologin, or that the account has expired. */
export function accountRefusal(world: World, machine: Machine, userName: string): string | undefined {
  if (dayNumber(world.epoch + world.now) >= (findShadow(machine, userName)?.expires ?? Number.POSITIVE_INFINITY))
    return 'Your account has expired; please contact your system administrator.\n';
  return findUser(machine, userName)?.uid === 0 ? undefined : readFileIfThere(machine, '/etc/nologin');
}

/** The methods that a refused client is told, as in `Permission denied (publickey,password).` */
export function methodNames(config: LoginPolicy): string {
  const methods: string[] = [];
  if (config.pubkeyAuthentication) methods.push('publickey');
  if (config.gssapi) methods.push('gssapi-keyex', 'gssapi-with-mic');
  if (config.passwordAuthentication) methods.push('password');
  return methods.join(',');
}

/** The line of authorized_keys that lets a user in with a key. Its file must be safe from others (StrictModes). */
export function authorizedLine(
  machine: Machine,
  config: LoginPolicy,
  userName: string,
  key: PublicKey,
): string | undefined {
  const user = findUser(machine, userName);
  if (!user || !config.pubkeyAuthentication || config.exclusion) return undefined;
  if (userName === 'root' && config.permitRootLogin === 'no') return undefined;
  return config.authorizedKeysFiles
    .flatMap((name) => {
      const path = name.replace(/%h/g, user.home).replace(/%u/g, userName);
      const full = path.startsWith('/') ? path : `${user.home}/${path}`;
      if (config.strictModes && !isSafe(machine, full, user.home, user.uid)) return [];
      return (readFileIfThere(machine, full) ?? '').split('\n');
    })
    .find((line) => authorizedBlob(line) === key.blob);
}

/** The key of a line of authorized_keys; options may stand before it. */
function authorizedBlob(line: string): string | null {
  const trimmed = line.trim();
  if (trimmed === '' || trimmed.startsWith('#')) return null;
  return /(?:^|\s)(?:ssh-rsa|ssh-ed25519|ecdsa-sha2-nistp\d+)\s+(\S+)/.exec(trimmed)?.[1] ?? null;
}

/** Neither the file nor a directory up to the home may be writable by others, and all must be the user's or root's. */
function isSafe(machine: Machine, path: string, home: string, uid: number): boolean {
  let current = path;
  for (;;) {
    const inode = lookup(machine, current);
    if (!inode) return false;
    if ((inode.uid !== 0 && inode.uid !== uid) || (inode.mode & 0o022) !== 0) return false;
    if (current === home || current === '/' || current === '') return true;
    current = current.slice(0, current.lastIndexOf('/')) || '/';
  }
}

/** Whether the user exists and sshd_config lets it in by some method. */
export function admitsUser(machine: Machine, config: LoginPolicy, userName: string): boolean {
  const barredBy = (setting: string) => traceRefused('account.policy', machine.name, userName, setting);
  if (!findUser(machine, userName)) return traceRefused('account.unknown', machine.name, userName);
  if (config.exclusion) return barredBy(config.exclusion);
  if (userName === 'root' && config.permitRootLogin === 'no') return barredBy('PermitRootLogin no');
  tracePassed('account', machine.name);
  return true;
}

export function acceptsPassword(machine: Machine, config: LoginPolicy, userName: string, password: string): boolean {
  if (!config.passwordAuthentication || !admitsUser(machine, config, userName)) return false;
  if (userName === 'root' && config.permitRootLogin !== 'yes')
    return traceRefused('account.policy', machine.name, userName, `PermitRootLogin ${config.permitRootLogin}`);

  if (!hasPassword(machine, userName)) return traceRefused('password.unset', machine.name, userName);
  return checkPassword(machine, userName, password) || traceRefused('password.wrong', machine.name, userName);
}
