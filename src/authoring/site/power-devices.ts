/** Describes the BMCs, PDUs, vCenter and VirtualBox that an exercise's fence devices need. */
import type { TopologyFile } from '../../lab/format/schema';
import { SITE_LIMITS } from '../../lab/format/site/schema';
import { isIpv4 } from '../../network/addresses';
import { shortName } from '../guess/hosts';
import { captures } from '../patterns';
import { bmcDevices, fencedBy, guestDevices, pduDevices, plugsOf, vcenterDevices } from './fence-devices';
import { findHost, type Host } from './machines';
import type { Roster } from './roles';
import type { Created, Source } from './source';

/** For a device that the exercise gives only a name. */
const MANAGEMENT_NETWORK = '10.254.254.';
const FIRST_NUMBER = { bmc: 11, pdu: 101, vcenter: 200 };

const NAME = /^[A-Za-z0-9][\w.-]{0,99}$/;
const UUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;
const FENCING = /(?:stonith fence|stonith_admin (?:--reboot|--fence|-[BF]))[ =]([\w.-]+)/g;

export const plainValue = (value?: string) => (value && /^[ -~]{1,64}$/.test(value) ? value : undefined);

const loginOf = ({ parameters }: Created) => ({
  username: plainValue(parameters.get('username')),
  password: plainValue(parameters.get('password')),
});

const mentions = ({ commands }: Source, option: RegExp) => commands.some((command) => option.test(command));

/** The name or UUID by which the fence devices know a guest. */
export function guestIdentityOf(host: Host, source: Source): { libvirtName?: string; uuid?: string } {
  const plugs = [...guestDevices(source), ...vcenterDevices(source)].flatMap((device) => [...plugsOf(device)]);
  const [node = '', plug = node] = plugs.find(([name]) => findHost([host], name)) ?? [];
  if (UUID.test(plug)) return { uuid: plug.toLowerCase() };
  return plug !== host.name && NAME.test(plug) ? { libvirtName: plug } : {};
}

/** A BMC has one server. If a device names several, that is the one which the exercise goes on to fence. */
function serversOf(device: Created, { commands }: Source): string[] {
  const targets = captures(commands, FENCING).map(shortName);
  const tried = fencedBy(device).filter((name) => targets.includes(name));
  return tried.length > 0 ? tried : fencedBy(device);
}

/** Adds the name of a BMC that has no address to `names`. */
export function bmcOf(host: Host, rank: number, source: Source, names: Map<string, string>) {
  const devices = bmcDevices(source);
  const device =
    devices.find((each) => serversOf(each, source).some((name) => findHost([host], name))) ??
    devices.find(({ id }) => id.includes(host.name));
  const written = device?.parameters.get('ip');
  if (!device || !written || !NAME.test(written)) return undefined;

  if (!isIpv4(written) && !names.has(written)) names.set(written, MANAGEMENT_NETWORK + (FIRST_NUMBER.bmc + rank));
  const usesLan = /^fence_(ipmilan|idrac|imm)$/.test(device.agent) && !mentions(source, /lanplus/);
  return { address: names.get(written) ?? written, ...loginOf(device), lan: usesLan || undefined };
}

/** Undefined if the devices name no outlet by its number. */
function outletsOf(devices: readonly Created[], guests: readonly Host[]): Record<string, string> | undefined {
  const outlets = devices
    .flatMap((device) => [...plugsOf(device)])
    .flatMap(([node, plugs = '']) => {
      const host = findHost(guests, node);
      const numbers = plugs.split(',').filter((plug) => /^0?[1-9]\d?$/.test(plug));
      return host ? numbers.map((number) => [Number(number), host.name]) : [];
    });
  return outlets.length > 0 ? Object.fromEntries(outlets) : undefined;
}

/** The devices that serve several machines. `names` are those of the exercise's hosts file. */
export function sharedDevicesOf(
  source: Source,
  { guests }: Roster,
  names: ReadonlyMap<string, string>,
): Pick<TopologyFile, 'pdus' | 'vcenter' | 'virtualbox'> {
  const hostOf = ({ parameters }: Created) => parameters.get('ip') ?? '';
  const hasOwnAddress = (device: Created) => NAME.test(hostOf(device)) && !findHost(guests, hostOf(device));
  const portOf = (device: Created, number: number) => {
    const host = hostOf(device);
    const place = isIpv4(host)
      ? { address: host }
      : { address: names.get(host) ?? MANAGEMENT_NETWORK + number, hostname: host };
    return { ...place, ...loginOf(device) };
  };

  const byPdu = Map.groupBy(
    pduDevices(source).filter(hasOwnAddress),
    (device) => names.get(hostOf(device)) ?? hostOf(device),
  );
  const pdus = [...byPdu.values()].slice(0, SITE_LIMITS.pdus).map((devices, at) => ({
    ...portOf(devices[0], FIRST_NUMBER.pdu + at),
    community: plainValue(devices[0].parameters.get('community')),
    outlets: outletsOf(devices, guests),
  }));

  const vcenter = vcenterDevices(source).find(hasOwnAddress);
  const trusted = !mentions(source, /ssl[-_]insecure/) || undefined;
  const username = source.created.find(({ agent }) => agent === 'fence_vbox')?.parameters.get('username') ?? '';
  return {
    pdus: pdus.length > 0 ? pdus : undefined,
    vcenter: vcenter && { ...portOf(vcenter, FIRST_NUMBER.vcenter), trusted },
    virtualbox: /^[A-Za-z_][\w.-]{0,31}$/.test(username) ? { username } : undefined,
  };
}
