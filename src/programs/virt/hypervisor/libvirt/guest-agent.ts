import type { Machine } from '../../../../world/machine';
import { domainState } from '../domains';
import { attributesOf } from './definition';
import { devicesOf } from './devices';
import { definitionOf } from './domain-xml';
import { invalid, LibvirtError } from './errors';

const CHANNEL = 'org.qemu.guest_agent.0';

/** Why a request to a domain's guest agent fails. It always does, since no guest can install one. */
export function guestAgentError(host: Machine, guest: Machine): LibvirtError {
  if (domainState(guest) !== 'running') return invalid('domain is not running');

  const channels = devicesOf(definitionOf(host, guest), 'channel');
  return new LibvirtError(
    channels.some((channel) => attributesOf(channel, 'target').name === CHANNEL)
      ? 'Guest agent is not responding: QEMU guest agent is not connected'
      : 'argument unsupported: QEMU guest agent is not configured',
  );
}
