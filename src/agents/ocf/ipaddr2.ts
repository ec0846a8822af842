import { entryOf } from '../../kernel/records';
import { notSimulated } from '../../kernel/support';
import { noticeNotSimulated } from '../../machine/support-notice';
import {
  broadcastOf,
  formatIpv4,
  inPrefix,
  isAddress,
  isIpv6,
  parseCidr,
  parseIpv4,
  prefixOfNetmask,
} from '../../network/addresses';
import { addAddress, removeAddress, setLink } from '../../network/links';
import { type AgentBehaviour, type AgentCall, type AgentResult, OCF } from '../../pacemaker/executor/agent';
import type { Nic } from '../../world/network';
import { agentLog } from './agent-log';
import { missingCommand } from './commands';

/** Times of the agent's runs on an idle node, in ms. */
const START_TIME = 120;
const OTHER_TIME = 60;

interface Place {
  nic: Nic;
  prefix: number;
  /** That of the interface's network, unless the parameters name another. */
  broadcast: string | null;
}

/** A network that an interface reaches without a gateway. */
interface Link extends Place {
  address: string;
}

/** Only a start and a validation check the parameters. */
const checksParameters = (call: AgentCall) => ['start', 'validate-all'].includes(call.action);

/** Why the agent doesn't know where the address belongs: what it logs, and its result at a start. */
interface Lost {
  rc: number;
  text: string;
}

const namedNic = ({ machine, parameters }: AgentCall) =>
  machine.network.nics.find(({ name }) => name === parameters.nic?.replace(/:.*$/, ''));

function invalidParameter(call: AgentCall): string | undefined {
  const { ip = '', nic: name, cidr_netmask: mask, broadcast } = call.parameters;
  if (name && !namedNic(call)) return `Invalid interface name [${name}]: Device "${name}" does not exist.`;
  if (!isAddress(ip)) return `IP address [${ip}] not valid.`;

  const prefix = mask ? prefixOf(mask) : null;
  if (mask && (prefix === null || prefix < 1 || prefix > (isIpv6(ip) ? 128 : 32)))
    return `Invalid netmask specification [${mask}].`;
  if (broadcast && !isIpv6(ip) && broadcast !== '+' && broadcast !== '-' && !isAddress(broadcast))
    return `Invalid broadcast address [${broadcast}].`;
  return undefined;
}

const NO_ROUTE: Lost = { rc: OCF.error, text: 'Unable to find nic or netmask.' };

/** Given both interface and netmask, a monitor and a stop look there, and find no address if either is wrong. */
function isNowhere(call: AgentCall): boolean {
  const { nic, cidr_netmask: mask } = call.parameters;
  return Boolean(nic && nic !== 'lo' && mask && invalidParameter(call));
}

/**
 * Where the address belongs. As the real agent's look at the routes has it, an interface that is down leads nowhere; only
 * where both interface and netmask are given, no route is needed.
 */
function findPlace(call: AgentCall): Place | Lost {
  const { ip = '', nic: name, cidr_netmask: mask, broadcast } = call.parameters;
  if (name === 'lo') return { rc: OCF.notConfigured, text: notSimulated('An address on the loopback interface') };

  const invalid = invalidParameter(call);
  if (invalid) return checksParameters(call) ? { rc: OCF.notConfigured, text: invalid } : NO_ROUTE;

  const named = namedNic(call);
  const prefix = mask ? prefixOf(mask) : null;
  // A route counts only if it covers the whole network that the address is to have.
  const [link] = linksOf(call)
    .filter((each) => each.nic.name === (named ?? each.nic).name && inPrefix(ip, each.address, each.prefix))
    .filter((each) => each.prefix <= (prefix ?? each.prefix))
    .sort((a, b) => b.prefix - a.prefix || Number(b.address === ip) - Number(a.address === ip));
  const [nic, length] = [named ?? link?.nic, prefix ?? link?.prefix];
  if (!nic || length === undefined) return NO_ROUTE;
  const asked = broadcast === '+' || broadcast === '-' ? broadcastOf(ip, length) : broadcast;
  return { nic, prefix: length, broadcast: asked || (link?.broadcast ?? null) };
}

function prefixOf(mask: string): number | null {
  if (mask.includes('.')) return prefixOfNetmask(mask);
  return /^\d+$/.test(mask) ? Number(mask) : null;
}

/** The networks of the addresses and of the routes without a gateway. The address itself makes one only as a primary address. */
function linksOf({ machine: { network }, parameters: { ip } }: AgentCall): Link[] {
  return network.nics
    .filter(({ up }) => up)
    .flatMap((nic) => [
      ...nic.addresses
        .filter(({ address, prefix, secondary }) => address !== ip || (!secondary && prefix < 32 && !isIpv6(address)))
        .map(({ address, prefix, broadcast = isIpv6(address) ? null : broadcastOf(address, prefix) }) => ({
          nic,
          address,
          prefix,
          broadcast,
        })),
      ...network.routes
        .filter(({ device, gateway }) => device === nic.name && gateway === null)
        .flatMap(({ destination }) => parseCidr(destination) ?? [])
        .map(({ address, prefix }) => ({ nic, address, prefix, broadcast: null })),
    ]);
}

/** The same address on another interface, or with another prefix, is not the resource's. */
const isServed = ({ parameters: { ip } }: AgentCall, { nic, prefix }: Place) =>
  nic.addresses.some((own) => own.address === ip && own.prefix === prefix);

const LOST = '[findif] failed';

/** The longest name that Linux allows for an interface or a label. */
const LABEL_LENGTH = 15;
const ARP_SENDERS = ['send_arp', 'ipoibarping', 'iputils_arping', 'libnet_arping'];

/** `nic=eth1:web` is the old way to give a label. */
const labelOf = ({ nic = '', iflabel }: AgentCall['parameters']) => iflabel || nic.split(':')[1];

/** The result for parameters that the agent rejects once it knows the interface; null if it accepts them. */
function rejection({ parameters }: AgentCall, { nic }: Place): AgentResult | null {
  const iflabel = labelOf(parameters);
  const { arp_sender: sender, unique_clone_address: unique = '', CRM_meta_globally_unique: isUnique } = parameters;
  const invalid = (reason: string) => ({ rc: OCF.notConfigured, reason });
  if (/^(yes|true|1|on)$/i.test(unique) && isUnique !== 'true')
    return invalid('unique_clone_address makes sense only with meta globally_unique set');
  if (sender && !ARP_SENDERS.includes(sender)) return invalid(`unrecognized arp_sender value: ${sender}`);
  const label = `${nic.name}:${iflabel}`;
  if (iflabel && label.length > LABEL_LENGTH)
    return invalid(`Interface label [${label}] exceeds maximum character limit of ${LABEL_LENGTH}`);
  for (const name of ['arp_interval', 'arp_count']) {
    const value = entryOf(parameters, name);
    if (value && !/^\d+$/.test(value)) return invalid(`Invalid OCF_RESKEY_${name} [${value}]`);
  }
  return null;
}

function start(call: AgentCall): AgentResult {
  const place = findPlace(call);
  if ('rc' in place) {
    agentLog(call, 'ERROR', place.text);
    return { rc: place.rc, reason: LOST };
  }
  const rejected = rejection(call, place);
  if (rejected) return rejected;
  if (isServed(call, place)) return { rc: OCF.ok };
  const { ip = '' } = call.parameters;
  const iflabel = labelOf(call.parameters);
  const { name } = place.nic;
  const label = iflabel ? ` (with label ${name}:${iflabel})` : '';
  const broadcast = place.broadcast && !isIpv6(ip) ? ` with broadcast address ${place.broadcast}` : '';
  const family = isIpv6(ip) ? 'inet6' : 'inet';
  agentLog(call, 'INFO', `Adding ${family} address ${ip}/${place.prefix}${broadcast} to device ${name}${label}`);
  agentLog(call, 'INFO', `Bringing device ${name} up`);
  const sender = `/usr/libexec/heartbeat/send_arp  -i 200 -r 5 -p /run/resource-agents/send_arp-${ip}`;
  if (!isIpv6(ip)) agentLog(call, 'INFO', `${sender} ${name} ${ip} auto not_used not_used`);
  if (!place.nic.up) setLink(call.world, call.machine.name, name, true);
  addAddress(call.world, call.machine.name, name, ip, place.prefix, {
    origin: 'manual',
    broadcast: place.broadcast,
    label: iflabel ? `${name}:${iflabel}` : null,
  });
  return { rc: OCF.ok };
}

function stop(call: AgentCall): AgentResult {
  if (isNowhere(call)) {
    agentLog(call, 'INFO', 'IP status = no, IP_CIP=');
    return { rc: OCF.ok };
  }

  const place = findPlace(call);
  if ('rc' in place) {
    agentLog(call, 'ERROR', place.text);
    agentLog(call, 'WARNING', LOST);
    return { rc: OCF.ok };
  }
  const rejected = rejection(call, place);
  if (rejected) return rejected;
  agentLog(call, 'INFO', `IP status = ${isServed(call, place) ? 'ok' : 'no'}, IP_CIP=`);
  removeAddress(call.world, call.machine.name, place.nic.name, call.parameters.ip ?? '', place.prefix);
  return { rc: OCF.ok };
}

function monitor(call: AgentCall): AgentResult {
  if (isNowhere(call)) return { rc: OCF.notRunning };

  const place = findPlace(call);
  if (!('rc' in place)) return rejection(call, place) ?? { rc: isServed(call, place) ? OCF.ok : OCF.notRunning };
  agentLog(call, 'ERROR', place.text);
  if (call.intervalMs > 0) return { rc: place.rc, reason: LOST };
  // A probe for an address that can't live here says just that it doesn't run.
  agentLog(call, 'INFO', LOST);
  return { rc: OCF.notRunning };
}

/** With `unique_clone_address`, each instance of a clone adds its number to the address. */
function withOwnAddress(call: AgentCall): AgentCall {
  const {
    ip = '',
    unique_clone_address: unique = '',
    CRM_meta_clone: instance,
    CRM_meta_globally_unique: isUnique,
  } = call.parameters;
  const first = parseIpv4(ip);
  if (/^(yes|true|1|on)$/i.test(unique) && first !== null)
    return { ...call, parameters: { ...call.parameters, ip: formatIpv4(first + (Number(instance) || 0)) } };
  if (call.action === 'start' && isUnique === 'true' && Number(call.parameters.CRM_meta_clone_max) > 1)
    noticeNotSimulated(
      call.world,
      call.machine.name,
      `sharing ${ip} between nodes with CLUSTERIP`,
      'unique_clone_address=true',
    );
  return call;
}

/** ocf:heartbeat:IPaddr2: an address on a NIC. */
export const ipaddr2: AgentBehaviour = {
  begin: (call) => (call.action === 'start' ? START_TIME : OTHER_TIME),
  finish(given) {
    const call = withOwnAddress(given);
    const missing = missingCommand(call, 'ip');
    if (missing) return missing;
    if (!call.parameters.ip && call.action !== 'stop')
      return { rc: OCF.notConfigured, reason: 'IP address (the ip parameter) is mandatory' };

    switch (call.action) {
      case 'start':
        return start(call);
      case 'stop':
        return stop(call);
      case 'monitor':
      case 'status':
        return monitor(call);
      case 'validate-all': {
        const place = findPlace(call);
        if (!('rc' in place)) return rejection(call, place) ?? { rc: OCF.ok };
        agentLog(call, 'ERROR', place.text);
        return { rc: place.rc, reason: LOST };
      }
      default:
        return { rc: OCF.unimplemented };
    }
  },
};
