import { openConnection, resolve } from '../../../network/netutils/client';
import type { Connect } from '../agent';
import { fail } from '../failures';
import { FenceError } from '../log';
import { seconds } from '../settings';

/** snmpget asks six times, a second apart. */
const SNMP_MS = 6000;

/**
 * Tries to log in to a device that isn't there: a power switch, a blade centre or a board with a web service. Whatever
 * answers at the address is not such a device, so the login fails as it would on a real host.
 */
export const unansweredLogin: Connect = async (process, settings) => {
  const patience = 1000 * seconds(settings, 'login_timeout') || undefined;
  const began = process.world.now;
  const found = await resolve(process, settings.get('ip') ?? '');
  const address = found.kind === 'found' ? found.addresses[0] : undefined;
  if (address === undefined) return fail('login');
  const port = Number(settings.get('ipport') ?? 443);
  const answer = await openConnection(process, address, port, 'tcp', patience);
  // Something accepts the connection but never sends the expected prompt.
  if (answer.kind === 'connected') await process.sleep(Math.max(0, (patience ?? 0) - (process.world.now - began)));
  return fail('login');
};

/** Queries a device over SNMP. No lab has one, so the query times out. */
export const unansweredSnmp: Connect = async (process, settings) => {
  await process.sleep(SNMP_MS);
  const device = `${settings.get('ip')}:${settings.get('ipport')}`;
  throw new FenceError(`Returned 1: Timeout: No Response from ${device}.\r\n`, true);
};
