import { beforeAll, describe, expect, test } from 'vitest';
import { realWallClock } from '../../../src/engine/clock/wall-clock';
import { ExamRun } from '../../../src/engine/exam/exam-run';
import type { Played } from '../../../src/lab/grading/disasters/stages';
import { runExam } from '../../../src/lab/grading/exam';
import { scoreOf } from '../../../src/lab/grading/score';
import { tinyLab, typed } from '../../../src/lab/grading/testing';
import { attemptTrial } from '../../../src/lab/grading/trial';
import { startProblems } from '../../../src/lab/prover/disasters';
import { labWorld } from '../../../src/lab/worlds/lab-world';
import { TileBoard } from '../../../src/views/tiles/board';
import type { World } from '../../../src/world/world';

/** One server with one power cord, which appends each order to a file on its second disk. */
const SITE = {
  tolerated: 'all',
  enforcesLabels: false,
  topology: {
    networks: [{ name: 'front', subnet: '192.168.90.0/24' }],
    pdus: [{ address: '10.0.0.21' }],
    machines: [{ name: 'node1', bmc: { address: '10.0.0.11' } }],
    disks: [{ name: 'sdb', size: '1G', machines: ['node1'] }],
  },
  customers: { order: 'http://192.168.90.11/?item=ORDER', list: 'http://192.168.90.11/' },
};

const SHOP = `set -e
dnf -qy install httpd php; systemctl enable --now php-fpm httpd
firewall-cmd --permanent --add-service=http; firewall-cmd --reload
mkfs.xfs /dev/sdb; mkdir /orders; echo '/dev/sdb /orders xfs defaults 0 0' >> /etc/fstab; mount /orders
touch /orders/all; chown apache /orders/all
cat > /var/www/html/index.php <<'END'
<?php
if (!isset($_GET['item'])) echo file_get_contents('/orders/all');
elseif (file_put_contents('/orders/all', $_GET['item'] . "\\n", FILE_APPEND)) echo $_GET['item'];
END
sync`;

const RESTARTS = `mkdir /etc/systemd/system/httpd.service.d
printf '[Service]\\nRestart=always\\nRestartSec=10\\n' > /etc/systemd/system/httpd.service.d/restart.conf
systemctl daemon-reload; systemctl restart httpd; sync`;

const labOf = (kinds: readonly string[], within = 30) =>
  tinyLab([{ succeeds: 'node1# true', weight: 0 }], {
    ...SITE,
    staged: true,
    promises: kinds.map((id) => ({ id, keepsOrders: true, under: [id], within })),
  });

let plain: World;
let restarting: World;
beforeAll(async () => {
  const lab = labOf(['kill']);
  plain = await typed(await labWorld(lab, 1, async () => lab), SHOP);
  restarting = await typed(plain, RESTARTS);
}, 120_000);

async function tileOf(kind: string, world: World, within?: number) {
  const { exam } = labOf([kind], within);
  const board = new TileBoard(exam);
  board.add(await attemptTrial(exam[0]!, world));

  const { state, outcome, played } = board.tiles[0]!;
  return { told: `${state}: ${outcome?.en}`, replay: board.replay(played ?? '') };
}

test.each([
  ['kill', /^passed: back in 1[01] s$/],
  ['hang', /^failed: stayed closed$/],
  ['kill-database', /^unneeded: no database/],
  ['replication', /^unneeded: no replication/],
  ['switch', /^unneeded/],
  ['pdu', /^failed: stayed closed$/],
  ['blackout', /^failed: \d+ orders? lost$/],
])('a server that only restarts Apache, under %s', async (kind, told) => {
  expect((await tileOf(kind, restarting)).told).toMatch(told);
});

test('a shop that comes back too late gets a cross', async () => {
  expect((await tileOf('kill', restarting, 4)).told).toMatch(/^failed/);
});

test('the disk that dies is the one with the orders, and the replay has the customers', async () => {
  const { told, replay } = await tileOf('disk', plain, 90);

  expect(told).toMatch(/^failed/);
  expect(replay).toMatchObject({ title: { en: 'The disk sdb of node1 dies' } });
  expect(replay?.moments.every(({ shop }) => shop?.orders.length)).toBe(true);
});

test('no fault is blamed for a shop that was closed already', async () => {
  const closed = await typed(plain, 'systemctl stop httpd');

  expect((await tileOf('replication', closed)).told).toBe('unjudged: already closed');
  expect(await startProblems(labOf(['kill']), closed)).toHaveLength(1);
});

test('the prover demands a start that fails a disaster', async () => {
  expect(await startProblems(labOf(['kill']), plain)).toEqual([]);
  expect(await startProblems(labOf(['kill']), restarting)).toHaveLength(1);
});

describe('stages', () => {
  const lab = labOf(['kill', 'replication', 'hang', 'pdu']);

  async function pressed(world: World, earlier: readonly Played[] = []) {
    const board = new TileBoard(lab.exam);
    const order: string[] = [];
    const { faults } = await new ExamRun(lab, world, earlier).finish((_, of, attempt) => {
      board.unlock(of);
      if (!attempt) return;

      board.add(attempt);
      order.push(attempt.result.id);
    }, realWallClock());

    return { faults, order, states: board.tiles.map(({ state, isOpen }) => (isOpen ? `${state}!` : state)) };
  }

  test('a test goes on until a cross, and a later change hides nothing', async () => {
    const first = await pressed(plain);
    expect(first.states).toEqual(['failed!', 'locked', 'locked', 'locked']);

    const second = await pressed(restarting, first.faults);
    expect(second.states).toEqual(['passed', 'unneeded', 'failed!', 'locked']);

    const third = await pressed(plain, second.faults);
    expect(third.order).toEqual(['hang', 'kill', 'replication']);
    expect(third.states).toEqual(['failed!', 'unneeded', 'failed', 'locked']);
  });
});

test.each([
  [['hang', 'replication', 'kill'], { points: 1, of: 3, passed: false }],
  [['replication', 'kill'], { points: 2, of: 2, passed: true }],
  [['replication'], { points: 0, of: 1, passed: false }],
])('a grade plays all of %j, and pays for nothing to hit only if the rest is survived', async (kinds, score) => {
  const trials = kinds.map((id) => ({ id, weight: 1 }));

  expect(scoreOf([], [], trials, await runExam(labOf(kinds), restarting))).toEqual(score);
});
