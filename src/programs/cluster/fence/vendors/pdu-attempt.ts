import { type Attempt, tracePassed, traceRefused } from '../../../../kernel/trace';
import { addressOfHost, dialHost } from '../../../../network/dial';
import { traceNotManagementPort } from '../../../../network/trace-points';
import type { Pdu } from '../../../../world/rack';
import type { Settings } from '../settings';

/** These PDUs have only their telnet console enabled. */
export function admitsLogin({ address, username, password }: Pdu, settings: Settings): boolean {
  const user = settings.get('username') ?? '';
  if (settings.has('ssh')) return traceRefused('listener.telnet', '', address);
  if (user !== username) return traceRefused('account.pdu', '', user, address);
  return settings.get('password') === password || traceRefused('password.pdu', '', user, address);
}

/** A login at a PDU, and the choice of its outlets. */
export const pduAttempt = (settings: Settings): Attempt => ({
  kind: 'fencing',
  target: settings.get('ip') ?? '',
  repeat(copy) {
    const address = addressOfHost(copy, settings.get('ip') ?? '');
    if (address === undefined) return false;
    const { rack } = copy.world;
    if (rack?.bmcs.some((bmc) => bmc.address === address)) return traceRefused('address.not-pdu', '', address);
    traceNotManagementPort(copy.world, address, 'address.not-pdu');
    if (!dialHost(copy, address, Number(settings.get('ipport')))) return false;

    const pdu = rack?.pdus.find((each) => each.address === address);
    if (!pdu) return traceRefused('address.not-pdu', '', address);
    if (!admitsLogin(pdu, settings)) return false;
    tracePassed('password', '');

    const numbers = pdu.outlets.map((_, at) => String(at + 1));
    const plugs = settings.get('plug')?.split(settings.get('plug_separator') || ',') ?? [];
    const unknown = plugs.find((plug) => !numbers.includes(plug));
    return unknown === undefined || traceRefused('outlet.unknown', '', unknown, address);
  },
});
