/** ocf:heartbeat:IPaddr. Debian's is an older agent that uses ifconfig, and gives no exit reasons. Elsewhere it is IPaddr2. */
import { profileOf } from '../../machine/distribution/profile';
import { broadcastOf, inPrefix, netmaskOf, parseCidr, parseIpv4, prefixOfNetmask } from '../../network/addresses';
import { addAddress, removeAddress, setLink } from '../../network/links';
import { routeTo } from '../../network/routes';
import { type AgentBehaviour, type AgentCall, type AgentResult, OCF } from '../../pacemaker/executor/agent';
import type { InterfaceAddress, Nic } from '../../world/network';
import { agentLog, agentPrints } from './agent-log';
import { ipaddr2 } from './ipaddr2';

const DEFAULT_NIC = 'eth0';
/** The exit status of ifconfig, which the agent passes on. */
const IFCONFIG_FAILED = 255;

interface Place {
  readonly nic: Nic;
  readonly prefix: number;
}

const nicNameOf = ({ parameters }: AgentCall) => parameters.nic?.replace(/:.*/, '') || DEFAULT_NIC;

/** ifconfig shows the first address of an interface and those with a label, but no other. */
function findAddress({ machine, parameters }: AgentCall): { nic: Nic; own: InterfaceAddress } | undefined {
  return machine.network.nics.flatMap((nic) =>
    nic.addresses.flatMap((own, at) => (own.address === parameters.ip && (at === 0 || own.label) ? { nic, own } : [])),
  )[0];
}

function fail(call: AgentCall, rc: number, text: string): AgentResult {
  agentLog(call, 'ERROR', text);
  return { rc };
}

function findifFailed(call: AgentCall, complaint: string, status: number): AgentResult {
  agentPrints(call, `${complaint}\n`);
  return fail(call, OCF.error, `/usr/libexec/heartbeat/findif failed [rc=${status}].`);
}

/** Unlike IPaddr2, it takes any route, and even the default route if it is given a netmask. */
function findPlace(call: AgentCall): Place | AgentResult {
  const { world, machine } = call;
  const { ip = '', nic: name, cidr_netmask: mask } = call.parameters;
  if (!ip) return fail(call, OCF.notConfigured, 'Required parameter OCF_RESKEY_ip is missing');
  if (parseIpv4(ip) === null) return findifFailed(call, `IP address [${ip}] not valid.`, OCF.notConfigured);

  const given = mask?.includes('.') ? prefixOfNetmask(mask) : Number(mask || Number.NaN);
  const isPrefix = given !== null && given >= 1 && given <= 32;
  if (mask && !isPrefix) return findifFailed(call, `Invalid netmask specification [${mask}].`, OCF.notConfigured);

  const named = name ? machine.network.nics.find((each) => each.name === nicNameOf(call)) : undefined;
  if (name && !named) return findifFailed(call, `${name}: unknown interface: No such device`, OCF.notConfigured);

  const hop = routeTo(world, machine, ip);
  const nic = named ?? machine.network.nics.find((each) => each.name === hop?.nic.name);
  if (!nic) return findifFailed(call, 'No interface found.', OCF.error);

  const onLink = nic.addresses.find((own) => inPrefix(ip, own.address, own.prefix));
  const routed = hop?.route ? parseCidr(hop.route.destination) : onLink;
  // Given an interface, it looks at no route.
  const prefix = isPrefix ? given : named ? 32 : routed?.prefix;
  if (!prefix) return findifFailed(call, `ERROR: Cannot use default route w/o netmask [${ip}]`, OCF.error);
  if (nic.name !== nicNameOf(call))
    return fail(
      call,
      OCF.invalidParameter,
      `Invalid parameter value: nic [${DEFAULT_NIC}] Calculated nic: [${nic.name}]`,
    );

  agentLog(call, 'INFO', `Using calculated netmask for ${ip}: ${netmaskOf(prefix)}`);
  return { nic, prefix };
}

function monitor(call: AgentCall): AgentResult {
  const found = findAddress(call);
  if (!found) return { rc: OCF.notRunning };
  if (found.nic.name === nicNameOf(call)) return { rc: OCF.ok };

  const where = `(${found.nic.name}) instead of the configured one (${nicNameOf(call)})`;
  return fail(call, OCF.error, `${call.parameters.ip} is running an interface ${where}`);
}

function freeLabel({ name, addresses }: Nic): string {
  let number = 0;
  while (addresses.some(({ label }) => label === `${name}:${number}`)) number++;
  return `${name}:${number}`;
}

function start(call: AgentCall): AgentResult {
  const place = findPlace(call);
  if ('rc' in place) return place;
  if (monitor(call).rc === OCF.ok) return { rc: OCF.ok };

  const { world, machine } = call;
  const { nic, prefix } = place;
  const { ip = '' } = call.parameters;
  const label = freeLabel(nic);
  const broadcast = call.parameters.broadcast || broadcastOf(ip, prefix);
  agentLog(call, 'INFO', `eval ifconfig ${label} ${ip} netmask ${netmaskOf(prefix)} broadcast ${broadcast}`);

  if (!nic.up) setLink(world, machine.name, nic.name, true);
  if (addAddress(world, machine.name, nic.name, ip, prefix, { origin: 'manual', broadcast, label }))
    return { rc: OCF.ok };

  agentPrints(call, 'SIOCSIFBRDADDR: Cannot assign requested address\nSIOCSIFFLAGS: Cannot assign requested address\n');
  return fail(call, IFCONFIG_FAILED, `Could not add ${ip} to ${nic.name}: rc=${IFCONFIG_FAILED}`);
}

/** If the address is an interface's own, the whole interface goes down. */
function stop(call: AgentCall): AgentResult {
  const found = findAddress(call);
  if (!found) return { rc: OCF.ok };

  const { world, machine } = call;
  const { nic, own } = found;
  agentLog(call, 'INFO', `ifconfig ${own.label ?? nic.name} down`);
  if (own.label) removeAddress(world, machine.name, nic.name, own.address, own.prefix);
  else setLink(world, machine.name, nic.name, false);
  return { rc: OCF.ok };
}

function validate(call: AgentCall): AgentResult {
  const place = findPlace(call);
  return 'rc' in place ? place : { rc: OCF.ok };
}

const ACTIONS = new Map(Object.entries({ start, stop, monitor, status: monitor, 'validate-all': validate }));

export const ipaddr: AgentBehaviour = {
  begin: ipaddr2.begin,
  finish(call) {
    if (!profileOf(call.machine).pacemaker.allAgents) return ipaddr2.finish(call);

    return ACTIONS.get(call.action)?.(call) ?? { rc: OCF.unimplemented };
  },
};
