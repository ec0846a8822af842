import { Kernel } from '../../../../kernel/kernel';
import { makeDirectory } from '../../../../machine/files';
import { emptyMachine } from '../../../../machine/image';
import type { Machine } from '../../../../world/machine';
import type { World } from '../../../../world/world';
import { IMAGES } from '../images';
import { parseDefinition } from './definition';
import { defineDomain, tryStart } from './domain';
import { defineNetwork } from './network';
import { definePool, newPool } from './pool';

const DOMAIN = `<domain type='test'><name>test</name><uuid>6695eb01-f6a4-8304-79aa-97f2502e193f</uuid>
<memory>8388608</memory><currentMemory>2097152</currentMemory><vcpu>2</vcpu><os><type arch='i686'>hvm</type></os></domain>`;

const NETWORK = `<network><name>default</name><forward/><ip address='192.168.122.1' netmask='255.255.255.0'>
<dhcp><range start='192.168.122.2' end='192.168.122.254'/></dhcp></ip></network>`;

/** A world of one hypervisor that has nothing defined. */
export function emptyHost(
  { format, now, epoch, random }: World,
  { hostname, cpus, memoryMib }: Pick<Machine, 'hostname' | 'cpus' | 'memoryMib'>,
): World {
  const host = emptyMachine({ name: 'host', kind: 'hypervisor', hostname, cpus, memoryMib, time: epoch + now });
  return {
    format,
    name: 'test',
    now,
    epoch,
    random,
    sequence: 1,
    queue: [],
    cause: null,
    history: [],
    machines: { host },
    networks: {},
    faults: [],
  };
}

/** What `test:///default` begins with: a host to try commands on, with one domain, one network and one pool. */
export function mockWorld(real: World, { hostname }: Machine): World {
  const time = real.epoch + real.now;
  const kernel = new Kernel(emptyHost(real, { hostname, cpus: 16, memoryMib: 3072 }), {});
  kernel.transact((world) => {
    const host = world.machines.host as Machine;
    for (const folder of [IMAGES, '/default-pool']) makeDirectory(host, folder, { time, parents: true });
    defineNetwork(world, host, parseDefinition(NETWORK, 'network')).active = true;
    definePool(world, host, newPool('default-pool', '/default-pool')).active = true;
    tryStart(defineDomain(world, host, parseDefinition(DOMAIN, 'domain')), true);
  });
  return kernel.world;
}
