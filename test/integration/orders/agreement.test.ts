/** Over seeded faults and repairs, the orders in the view are those that commands can read. */
import { describe, expect, test } from 'vitest';
import { randomInteger, seedRandom } from '../../../src/kernel/random';
import { everydayIf } from '../../../src/kernel/test-runs';
import { Simulation } from '../../../src/simulation/simulation';
import type { CopyView } from '../../../src/views/orders/order-view';
import type { World } from '../../../src/world/world';
import { CUT, clusterOf, HEAL, idsIn, KINDS, type Kind, openShop, type, UNFENCE, viewOf } from './shop';

const SEEDS = Array.from({ length: 8 }, (_, at) => at + 1);
const NODES = ['node1', 'node2'];

const listImage = (device: string) =>
  `dd if=${device} of=/root/copy.img conv=sparse bs=1M && mount -t xfs -o loop,ro,nouuid /root/copy.img /mnt && { grep -ra order /mnt/orders; test $? != 2; }`;

const SELECT = "psql customers -Atc 'SELECT id FROM orders'";

/** Lists a copy without the service's help. A stopped database is started alone, from a copy of its directory. */
const READ: Record<Kind, string> = {
  drbd: `! drbdadm dstate r0 | grep -q ^Inconsistent && ${listImage('/dev/vdb')}`,
  lun: listImage('/dev/sdb'),
  postgres: `su - postgres -c "${SELECT} || { cp -a data alone; rm -f alone/{standby.signal,postmaster.pid}; pg_ctl start -s -D alone -l /dev/null -o '-p 5544' && ${SELECT} -p 5544; }"`,
};

/** Undefined if the command fails. It runs in a fork without pending events, so that nothing more arrives. */
async function listed(world: World, machine: string, command: string): Promise<string[] | undefined> {
  if (!['running', 'stopping'].includes(world.machines[machine]?.power ?? '')) return undefined;

  const fork = Simulation.ofFork({ ...world, queue: [] });
  const { status, stdout } = await fork.command(machine, command, { limit: 20_000 });
  if (status !== 0) return undefined;

  // In grep's output, a file counts only if it holds its own order.
  return [...stdout.matchAll(/^(\d+)$|\/(\d+):order \2$/gm)].map(([, name, file]) => (name ?? file) as string).sort();
}

/** node3 is outside the cluster, and sees the LUN too. */
const readerOf = ({ kind, machine }: CopyView) => (kind === 'shared' ? 'node3' : machine);

async function expectAgreement(kind: Kind, shop: Simulation): Promise<void> {
  const view = viewOf(shop);
  expect(view.copies).toHaveLength(kind === 'lun' ? 1 : 2);

  const readable: string[][] = [];
  const cached: string[] = [];
  for (const copy of view.copies) {
    const onDisk = await listed(shop.world, readerOf(copy), READ[kind]);
    expect(copy.unreadable ? undefined : copy.written, copy.id).toEqual(onDisk);
    if (!onDisk) continue;

    readable.push(onDisk);
    for (const user of copy.users) {
      const seen = await listed(shop.world, user.machine, view.command);
      expect(user.cached).toEqual(seen?.filter((id) => !onDisk.includes(id)));
      cached.push(...user.cached);
    }
  }

  const countOf = (id: string) => readable.filter((ids) => ids.includes(id)).length;
  for (const id of idsIn(view, 'safe')) expect(countOf(id), id).toBe(Math.max(1, readable.length));
  for (const id of idsIn(view, 'at-risk')) expect(countOf(id) > 0 || cached.includes(id), id).toBe(true);
  for (const id of [...idsIn(view, 'lost'), ...idsIn(view, 'unknown')]) expect(countOf(id), id).toBe(0);
  if (readable.length === view.copies.length) expect(view.costs.unknown).toBe(0);
}

const faultsOf = (node: string) => [
  CUT,
  `fault# {kind: power, machine: ${node}, action: off}`,
  `fault# {kind: power, machine: ${node}, action: reset}`,
  `fault# {kind: power, machine: ${node}, action: freeze}`,
  `fault# {kind: process, machine: ${node}, name: corosync, action: kill}`,
  `${node}# pcs node standby`,
];

const rebuild = (victim: string, survivor: string) =>
  `${victim}# su - postgres -c 'rm -rf data tmp/PGSQL.lock; pg_basebackup -h ${survivor} -D data'`;

/** What an administrator does after a split brain. */
const REPAIRS: Record<Kind, (victim: string, survivor: string) => string[]> = {
  drbd: (victim, survivor) => [
    `${victim}# drbdadm up r0; drbdadm disconnect r0; drbdadm connect --discard-my-data r0`,
    `${survivor}# drbdadm connect r0; sleep 10`,
  ],
  lun: (_, survivor) => [`${survivor}# pcs cluster stop --force; xfs_repair -L /dev/sdb`],
  postgres: (victim, survivor) => [rebuild(victim, survivor)],
};

async function trial(kind: Kind, seed: number) {
  const shop = await openShop(await clusterOf(kind));
  const dice = { random: seedRandom(seed) } as World;
  const pick = <T>(choices: readonly T[]) => choices[randomInteger(dice, 0, choices.length - 1)] as T;

  async function play(...steps: string[]): Promise<void> {
    for (const step of steps) {
      await type(shop, `${step}\nwait# ${randomInteger(dice, 100, 8000) / 1000}`);
      await expectAgreement(kind, shop);
    }
  }
  return { shop, pick, play };
}

const peerOf = (node: string) => (node === 'node1' ? 'node2' : 'node1');

describe.each(KINDS)('%s', (kind) => {
  for (const seed of SEEDS) {
    test(`a sound cluster loses no order, seed ${seed}`, everydayIf(seed === 1), async () => {
      const { shop, pick, play } = await trial(kind, seed);

      for (let round = 0; round < 2; round++) {
        await play(pick(faultsOf(pick(NODES))), 'wait# 5', 'wait# 40', HEAL);
        await play('host# virsh start node1; virsh start node2; sleep 40', 'node1# pcs node unstandby --all');

        const primary = viewOf(shop).attempts.at(-1)?.server as string;
        const standby = peerOf(primary);
        if (kind === 'postgres')
          await play(
            `${standby}# pcs cluster stop --force`,
            rebuild(standby, primary),
            `${standby}# pcs cluster start`,
          );

        await play('wait# 40');
        expect(viewOf(shop).costs).toMatchObject({ lost: 0, atRisk: 0, unknown: 0, isWaiting: false });
      }
    });

    test(`an unfenced cluster loses orders, seed ${seed}`, everydayIf(seed === 1), async () => {
      const { shop, pick, play } = await trial(kind, seed);
      const victim = pick(NODES);

      await play(UNFENCE, CUT, 'wait# 5', 'wait# 50', `${victim}# pcs cluster stop --force`, HEAL);
      await play(...REPAIRS[kind](victim, peerOf(victim)));
      expect(viewOf(shop).costs.lost).toBeGreaterThan(0);

      await play('node1-2# pcs cluster start', 'wait# 30', pick(faultsOf(pick(NODES))), 'wait# 30');
    });
  }
});
