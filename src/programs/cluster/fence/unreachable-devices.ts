import { openConnection, resolve } from '../../network/netutils/client';
import { fenceAgent } from './agent';
import { fail, seconds } from './device';
import { FenceError } from './log';

/** snmpget asks six times, a second apart. */
const SNMP_MS = 6000;

/**
 * Agents of devices that no world has: power switches, blade centres, management boards with a web service. Whatever answers at
 * the address that they are told, it isn't such a device: the agent gives up as it does then.
 */
export const unansweredLogin = fenceAgent(async (process, settings) => {
  const patience = 1000 * seconds(settings, 'login_timeout') || undefined;
  const began = process.world.now;
  const found = await resolve(process, settings.get('ip') ?? '');
  const address = found.kind === 'found' ? found.addresses[0] : undefined;
  if (address === undefined) return fail('login');
  const port = Number(settings.get('ipport') ?? 443);
  const answer = await openConnection(process, address, port, 'tcp', patience);
  // Somebody listens, and says nothing that the agent understands.
  if (answer.kind === 'connected') await process.sleep(Math.max(0, (patience ?? 0) - (process.world.now - began)));
  return fail('login');
});

/** Agents that ask by SNMP: nothing answers. */
export const unansweredSnmp = fenceAgent(async (process, settings) => {
  await process.sleep(SNMP_MS);
  const device = `${settings.get('ip')}:${settings.get('ipport')}`;
  throw new FenceError(`Returned 1: Timeout: No Response from ${device}.\r\n`, true);
});
