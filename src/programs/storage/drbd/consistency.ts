/** What drbdadm checks once it has parsed its files. */
import { type Host, isClient, type ResourceConfig } from './resource';
import { abort, claim, type Reading } from './tokens';

const fileOf = (place: string) => place.replace(/:\d+$/, '');

/** What a host still lacks when it has all that it inherits. */
function missingKeywords({ hosts, meshes }: ResourceConfig, host: Host, isDrbd9: boolean): string[] {
  const ofVolumes = host.volumes.flatMap((volume) => [
    ...(['disk', 'device'] as const).filter((key) => volume[key] === undefined),
    ...(isClient(volume) || volume['meta-disk'] !== undefined ? [] : ['meta-disk', 'meta-index']),
  ]);

  // DRBD 9 derives the ids of a pair from its addresses.
  const isPlainPair = hosts.length === 2 && hosts.every(({ address, nodeId }) => address && nodeId === undefined);
  if (isDrbd9 && !isPlainPair && host.nodeId === undefined) return [...new Set(ofVolumes), 'node-id'];

  const isConnected = !isDrbd9 || meshes.some((mesh) => mesh.some(({ name }) => name === host.name));
  return [...new Set(ofVolumes), ...(host.address || !isConnected ? [] : ['address'])];
}

export function checkResource(reading: Reading, resource: ResourceConfig): void {
  const { name, hosts, meshes } = resource;
  if (meshes.length === 0 && hosts.length > 2)
    reading.complaints.push(
      `Resource ${name}:\n\tUse explicit 'connection' sections (or a 'connection-mesh' section) with more than two 'on' sections.`,
    );

  for (const host of hosts) {
    for (const keyword of missingKeywords(resource, host, reading.isDrbd9))
      reading.complaints.push(
        `${host.place}: in resource ${name}, on ${host.name} { ... }: '${keyword}' keyword missing.`,
      );
  }

  const [first, second] = hosts.map(({ address }) => JSON.stringify(address));
  const isAmbiguous = hosts.length === 2 && first && first === second && hosts[0]?.nodeId === undefined;
  if (isAmbiguous) abort(reading, 'BAD LUCK, equal hashes', 20);
}

/** DRBD 8.4 has checked addresses while it parsed. */
function checkAddresses({ complaints }: Reading, resources: readonly ResourceConfig[]): void {
  const users = new Map<string, ResourceConfig>();
  for (const resource of resources) {
    for (const { address } of resource.hosts.filter((host) => host.address)) {
      const key = `ipv4:${address.address}:${address.port}`;
      const other = users.get(key);
      if (!other) users.set(key, resource);
      else
        complaints.push(
          `${fileOf(resource.place)}:0: in resource ${resource.name}\n    ${key} is also used ${fileOf(other.place)}:0 (resource ${other.name})`,
        );
    }
  }
}

/** No two volumes of a host may share a disk or a minor number. */
export function checkConflicts(reading: Reading, resources: readonly ResourceConfig[]): void {
  for (const { name, place, volumes } of resources.flatMap(({ hosts }) => hosts)) {
    for (const volume of volumes) {
      const devicePlace = volume.place ?? place;
      const diskPlace = reading.isDrbd9 ? `${fileOf(devicePlace)}:0` : place;
      if (!isClient(volume)) claim(reading, `disk 'disk:${name}:${volume.disk}'`, diskPlace);

      claim(reading, `device-minor 'device-minor:${name}:${volume.device}'`, reading.isDrbd9 ? devicePlace : place);
    }
  }

  if (reading.isDrbd9) checkAddresses(reading, resources);
}
