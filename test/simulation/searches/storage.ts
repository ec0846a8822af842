/**
 * Random work and faults on random stacks of LUN, multipath, partition, LVM and file system. The next node to mount it must find each
 * file as it was at some moment since the last sync.
 */
import { deepStrictEqual, ok } from 'node:assert';
import * as fc from 'fast-check';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { parseWorld } from '../../../src/simulation/saved-world';
import { Simulation } from '../../../src/simulation/simulation';
import { mustRun } from '../driver';
import { checkSchedules } from '../schedules';

const NODES = ['node1', 'node2', 'node3'] as const;
const PORTALS = ['192.168.90.140', '192.168.90.141'] as const;

const stacks = fc.record({
  multipath: fc.boolean(),
  partition: fc.boolean(),
  lvm: fc.boolean(),
  type: fc.constantFrom('xfs', 'ext4'),
});
type Stack = typeof stacks extends fc.Arbitrary<infer Value> ? Value : never;

/** One node at a time has the file system, as under a cluster that works. */
class Site {
  owner: string = NODES[0];
  /** Every state of the files since the last sync, oldest first. */
  moments: Record<string, string>[] = [{}];
  snapshot: Record<string, string> | null = null;
  count = 0;
  readonly disk: string;
  readonly part: string;
  readonly device: string;

  constructor(
    public simulation: Simulation,
    readonly stack: Stack,
  ) {
    this.disk = stack.multipath ? '/dev/mapper/mpatha' : '/dev/sdb';
    this.part = stack.partition ? `${this.disk}1` : this.disk;
    this.device = stack.lvm ? '/dev/vg/lv' : this.part;
  }

  run(command: string, machine = this.owner): Promise<string> {
    return mustRun(this.simulation, machine, command);
  }

  async build(): Promise<void> {
    const { multipath, partition, lvm, type } = this.stack;
    if (multipath) await this.run(`nmcli con mod eth1 +ipv4.addresses ${PORTALS[1]}/24; nmcli con up eth1`, 'node4');
    for (const node of NODES) {
      await this.run('dnf -y install sg3_utils device-mapper-multipath', node);
      if (multipath)
        await this.run(
          `iscsiadm -m discovery -t st -p ${PORTALS[1]} -l; mpathconf --enable --with_multipathd y; sleep 5`,
          node,
        );
    }
    if (partition) await this.run(`parted -s ${this.disk} mklabel gpt mkpart data 0% 100%`);
    if (lvm) await this.run(`vgcreate --setautoactivation n vg ${this.part}; lvcreate -n lv -L 500M vg`);
    await this.run(`mkfs.${type} ${this.device}; mount ${this.device} /mnt`);
  }

  get present(): Record<string, string> {
    return this.moments.at(-1) ?? {};
  }

  async files(directory: string): Promise<Record<string, string>> {
    const listed = await this.run(`cd ${directory}; grep -r . || test $? = 1`);
    return Object.fromEntries([...listed.matchAll(/(\w+):(.*)/g)].map(([, name, text]) => [name, text]));
  }

  async synced(by: string): Promise<void> {
    await this.run(by);
    this.moments = [this.present];
  }

  async release(): Promise<void> {
    await this.synced(`umount /mnt${this.stack.lvm ? '; vgchange -an vg' : ''}`);
  }

  async takeOver(node: string): Promise<void> {
    this.owner = node;
    await this.run(`partprobe ${this.disk}`);
    if (this.stack.lvm) await this.run(`lvmdevices -y --adddev ${this.part}; vgchange -ay vg`);
    await this.run(`mount ${this.device} /mnt`);
    const found = await this.files('/mnt');
    ok(
      NODES.every((name) => this.moments.some((moment) => moment[name] === found[name])) && !found.fenced,
      `${node} finds ${JSON.stringify(found)}, expected one of ${JSON.stringify(this.moments)}`,
    );
    this.moments = [found];
    if (!this.snapshot) return;
    await this.run(`mount -o ro${this.stack.type === 'xfs' ? ',nouuid' : ''} /dev/vg/snap /srv`);
    deepStrictEqual(await this.files('/srv'), this.snapshot);
    await this.run('umount /srv');
  }

  cutPower = (node: string) => this.run(`virsh destroy ${node}; virsh start ${node}; sleep 40`, 'host');
}

/** Each takes a node name, which `write`, `remove` and `fsync` use as the file name. */
export const ACTIONS = {
  async write(site, name) {
    site.moments.push({ ...site.present, [name]: `${++site.count}` });
    await site.run(`echo ${site.count} > /mnt/${name}`);
  },
  async remove(site, name) {
    site.moments.push(Object.fromEntries(Object.entries(site.present).filter(([other]) => other !== name)));
    await site.run(`rm -f /mnt/${name}`);
  },
  async fsync(site, name) {
    const text = site.present[name];
    if (text === undefined) return;

    await site.run(`sync /mnt/${name}`);
    site.moments = site.moments.map((moment) => ({ ...moment, [name]: text }));
  },
  sync: (site) => site.synced('sync'),
  wait: (site) => site.synced('sleep 31'),
  async move(site, node) {
    await site.release();
    await site.takeOver(node);
  },
  async reboot(site, node) {
    await site.run(`virsh reboot ${site.owner}; sleep 60`, 'host');
    await site.synced(':');
    await site.takeOver(node);
  },
  async powerCut(site, node) {
    await site.cutPower(site.owner);
    await site.takeOver(node);
  },
  targetLosesPower: (site) => site.cutPower('node4'),
  async fence(site, node) {
    const victim = site.owner;
    if (node === victim) return;
    const persist = 'sg_persist -n -o -d /dev/sdb';
    await site.run(`${persist} -I -S 1; ${persist} -R -T 5 -K 1`, node);
    await site.run('echo late > /mnt/fenced; timeout 60 sync || true');
    await site.cutPower(victim);
    await site.run(`${persist} -C -K 1`, node);
    await site.takeOver(node);
  },
  /** With multipath the sync returns while the first path is down; without it, when the path is back. */
  async losePath(site) {
    const rule = `rich-rule='rule family=ipv4 destination address=${PORTALS[0]} drop'`;
    await site.run(`firewall-cmd --add-${rule} --timeout=50`, 'node4');
    await site.synced('sync');
    await site.run('sleep 80');
  },
  async snapshot(site) {
    if (!site.stack.lvm) return;
    await site.synced(`${site.snapshot ? 'lvremove -y vg/snap; ' : ''}lvcreate -s -n snap -L 200M vg/lv`);
    site.snapshot = site.present;
  },
  grow: async (site) => site.stack.lvm && !site.snapshot && site.run('lvextend -r -L +40M vg/lv'),
  async saveAndOpen(site) {
    site.simulation = new Simulation(parseWorld(site.simulation.save()));
  },
} satisfies Record<string, (site: Site, node: string) => Promise<unknown>>;

const names = Object.keys(ACTIONS) as (keyof typeof ACTIONS)[];
const actions = fc.tuple(
  fc.oneof(fc.constant('write' as const), fc.constantFrom(...names), fc.constantFrom(...names)),
  fc.constantFrom(...NODES),
);

export async function buildSite(stack: Stack): Promise<Site> {
  const site = new Site(new Simulation(await startWorld('san', 1)), stack);
  await site.build();
  return site;
}

export function searchStorage(seed: number): Promise<void> {
  const schedules = fc.record({ stack: stacks, steps: fc.array(actions, { minLength: 4, maxLength: 14 }) });
  const play = async ({ stack, steps }: { stack: Stack; steps: [keyof typeof ACTIONS, string][] }) => {
    const site = await buildSite(stack);
    for (const [action, node] of steps) await ACTIONS[action](site, node);
    for (const node of NODES) await ACTIONS.move(site, node);
    // A site asserts its rules at each takeover.
    return [];
  };
  return checkSchedules(schedules, play, seed, 1);
}
