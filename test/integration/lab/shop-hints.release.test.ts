import { expect, test } from 'vitest';
import { afterTyping } from '../../../src/lab/grading/advice';
import { hintFor, LAST_HINT_STEP } from '../../../src/lab/grading/hints';
import type { World } from '../../../src/world/world';
import { built, failedDisasters, scriptOf, shop, start } from './shop-designs';

const { lab } = shop;
const HINTS_MAX = 80;

/** Types the command of each disaster's hint until the same one is given again. */
async function followHints(begun: World): Promise<{ world: World; typed: string }> {
  const typed: string[] = [];
  let world = begun;

  for (const { id } of lab.exam)
    while (typed.length < HINTS_MAX) {
      const command = (await hintFor(lab, world, id, LAST_HINT_STEP))?.type;
      const line = command && `${command.machine}# ${command.text}`;
      if (!command || !line) throw new Error(`no command for ${id} after:\n${typed.join('\n')}`);
      if (line === typed.at(-1)) break;

      typed.push(line);
      world = await afterTyping(lab, world, command);
    }

  return { world, typed: typed.join('\n') };
}

const ONE_SERVER = scriptOf('solution.sh', 'database');
const IN_OWN_NAMES = ONE_SERVER.replaceAll('--group shop', '--group store')
  .replace(/\bweb\b/g, 'site')
  .replace(/\bdb\b/g, 'orders');

test('the hints lead from the start to a DRBD pair that survives everything', async () => {
  const { world, typed } = await followHints(start);

  expect(typed).toContain('ocf:linbit:drbd');
  expect(typed).not.toMatch(/iscsi|rep_mode/i);
  expect(await failedDisasters(world)).toEqual([]);
});

test.each([
  [
    'a SAN',
    `${IN_OWN_NAMES}node3# dnf -qy install targetcli`,
    /iSCSITarget/,
    /rep_mode|node[12]# .*(drbdadm|drbd9x|linbit)/,
  ],
  [
    'a replicated database',
    `${IN_OWN_NAMES}node1# echo 'host replication postgres 10.1.0.0/24 trust' >> /var/lib/pgsql/data/pg_hba.conf`,
    /rep_mode=sync/,
    /drbd|iscsi/i,
  ],
])("the hints complete %s in the student's names", async (_, begun, own, foreign) => {
  const { world, typed } = await followHints(await built(begun));

  expect(typed).toMatch(own);
  expect(typed).not.toMatch(foreign);
  expect(typed).toContain('--group store --before site');
  expect(typed).not.toContain('--group shop');
  expect(await failedDisasters(world)).toEqual([]);
});

test.each([
  ['one-pdu', 'dead-bmc'],
  ['one-target', 'power-cut'],
  ['asynchronous', 'stale-copy'],
])('the hints lead the wrong attempt %s to survive %s', async (name, disaster) => {
  const { world } = await followHints(await built(scriptOf(`wrong/${name}.sh`)));

  expect(await failedDisasters(world, [disaster])).toEqual([]);
});

test.each([
  ['pcs resource update db op monitor interval=600s', 'db-crash', /^pcs resource update db op monitor interval=10s$/],
  ['pcs property set maintenance-mode=true', 'web-crash', /maintenance-mode=false/],
])('after “%s”, the hint is about the broken tile %s', async (change, tile, command) => {
  const world = await built(`${ONE_SERVER}node1# ${change}; sleep 30`);

  expect((await hintFor(lab, world, tile, LAST_HINT_STEP))?.type?.text).toMatch(command);
});

const MIRROR_FILE = `node1-2# dnf -qy install elrepo-release; dnf -qy install kmod-drbd9x drbd9x-utils
node1-2# echo 'resource vault { device /dev/drbd1; disk /dev/sdb; meta-disk internal; on node1 { address 10.1.0.11:7790; } on node2 { address 10.1.0.12:7790; } }' > /etc/drbd.d/vault.res`;

test.each([
  [
    "the mirror's port is closed",
    `${ONE_SERVER}${MIRROR_FILE}
node1-2# drbdadm create-md vault; drbdadm up vault
node1# drbdadm primary --force vault`,
    /--add-port=7790.*drbd_resource=vault/s,
    /primary --force/,
  ],
  [
    'the resources are in no group',
    `${ONE_SERVER}node1# pcs resource ungroup shop`,
    /group add shop web.*group add shop db --before web.*ocf:linbit:drbd/s,
    /pcs resource delete/,
  ],
  [
    'a fence device lacks lanplus',
    `${scriptOf('solution.sh', 'pair')}
node1# pcs stonith create ipmi fence_ipmilan ip=10.0.0.11 username=admin password=centos pcmk_host_list=node1`,
    /stonith update ipmi lanplus=1/,
    /bmc-node1/,
  ],
  [
    'the standby has something only until it boots',
    `${scriptOf('solution.sh')}
node2# systemctl disable php-fpm; firewall-cmd --permanent --remove-service=http`,
    /node2# firewall-cmd --runtime-to-permanent.*node2# systemctl enable --now php-fpm/s,
    /pcs resource/,
  ],
  [
    'a change to asynchronous replication has locked the primary out',
    `${scriptOf('solution-replication.sh')}
node1# pcs resource update db rep_mode=async; sleep 60`,
    /pg_basebackup.*rep_mode=sync/s,
    /pcs resource (create|delete)/,
  ],
  [
    'a DRBD pair has a target beside it',
    `${scriptOf('solution.sh')}
node3# dnf -qy install targetcli; targetcli backstores/block create spare /dev/sdb; targetcli iscsi/ create`,
    /pcs status/,
    /pcs resource|iscsiadm|wipefs/,
  ],
])('the hints fit when %s', async (_, script, wanted, unwanted) => {
  const { typed } = await followHints(await built(script));

  expect(typed).toMatch(wanted);
  expect(typed).not.toMatch(unwanted);
});
