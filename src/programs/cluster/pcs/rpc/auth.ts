import { randomUuid } from '../../../../kernel/random';
import { tracePassed, traceRefused } from '../../../../kernel/trace';
import { checkPassword, findGroup, findShadow, findUser, groupsOf, hasPassword } from '../../../../machine/accounts';
import { writeFile } from '../../../../machine/files';
import type { Machine } from '../../../../world/machine';
import type { World } from '../../../../world/world';
import { pcsdLog } from './log';
import { TOKENS_FILE, tokensOf } from './tokens';

const DAY_MS = 86_400_000;

/** pcsd lets in the members of group haclient whose accounts have not expired. */
export function mayLogIn(world: World, machine: Machine, user: string, password: string): boolean {
  const account = findUser(machine, user);
  const haclient = findGroup(machine, 'haclient');
  if (!account) return traceRefused('account.unknown', machine.name, user);
  tracePassed('account', machine.name);
  if (!checkPassword(machine, user, password))
    return traceRefused(hasPassword(machine, user) ? 'password.pcsd' : 'password.unset', machine.name, user);

  const expires = findShadow(machine, user)?.expires ?? null;
  if (expires !== null && expires >= 0 && expires * DAY_MS <= world.epoch + world.now)
    return traceRefused('account.expired', machine.name, user);
  const isMember = haclient && groupsOf(machine, account).includes(haclient.gid);
  return isMember || traceRefused('account.group', machine.name, user, 'haclient');
}

/** Null: wrong name, password or group. */
export function giveToken(machine: Machine, world: World, user: string, password: string): string | null {
  const isAdmitted = mayLogIn(world, machine, user, password);
  const outcome = isAdmitted ? `Successful login by '${user}'` : `Failed login by '${user}'`;
  pcsdLog(world, machine, 'INFO', `Attempting login by '${user}'`, outcome);
  if (!isAdmitted) return null;
  const token = randomUuid(world);
  const now = world.epoch + world.now;
  const date = new Date(now);
  const pad = (value: number) => String(value).padStart(2, '0');
  const created = `${date.getUTCFullYear()}-${pad(date.getUTCMonth() + 1)}-${pad(date.getUTCDate())} ${pad(date.getUTCHours())}:${pad(date.getUTCMinutes())}:${pad(date.getUTCSeconds())} +0000`;
  writeTokens(machine, now, [...tokensOf(machine), { creation_date: created, token, username: user }]);
  return token;
}

/** Takes tokens back; all where none is named. */
export function dropTokens(machine: Machine, world: World, tokens: readonly string[]): string[] {
  const present = tokensOf(machine);
  const missing = tokens.filter((token) => !present.some((record) => record.token === token));
  const kept = tokens.length === 0 ? [] : present.filter((record) => !tokens.includes(record.token));
  if (missing.length === 0) writeTokens(machine, world.epoch + world.now, kept);
  return missing;
}

function writeTokens(
  machine: Machine,
  time: number,
  records: readonly { creation_date: string; token: string; username: string }[],
): void {
  const text = JSON.stringify(records, null, 4);
  writeFile(machine, TOKENS_FILE, text, { mode: 0o600, uid: 0, gid: 0, time, makeParents: true });
}
