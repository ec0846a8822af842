import { beforeAll, describe, expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';
import type { World } from '../../../src/world/world';

const INPUTS = '/var/lib/pacemaker/pengine';
const LOG = '/var/log/pacemaker/pacemaker.log';

let world: World;
let dc: string;

beforeAll(async () => {
  const simulation = new Simulation(await startWorld('ready', 1));
  const nodes = 'node1.example.com node2.example.com';
  const { stdout } = await simulation.command(
    'node1',
    `pcs host auth -u hacluster -p centos ${nodes} && pcs cluster setup duo ${nodes} --start --wait=90 &&
     pcs property set stonith-enabled=false && pcs resource create web ocf:pacemaker:Dummy passwd=sesame --wait && crmadmin -Dq`,
  );
  dc = stdout.match(/node\d/g)?.at(-1) ?? '';
  world = simulation.closed();
});

const run = async (command: string, simulation = Simulation.ofFork(world), machine = dc) =>
  (await simulation.command(machine, `{ ${command}; } 2>&1`)).stdout;

describe('scheduler inputs', () => {
  const last = `$(journalctl -u pacemaker -o cat | grep -o '${INPUTS}/pe-input-[0-9]*.bz2' | tail -1)`;

  test('are where the journal says, and replay the decision', async () => {
    expect(await run(`crm_simulate -S -x ${last}`)).toMatch(/Transition Summary:\n {2}\* Start +web/);
    expect(await run(`crm_mon -1r --xml-file ${last}`)).toMatch(/web.*Stopped/);
    expect(await run(`bzcat ${last} | head -1`)).toMatch(/^<cib .* execution-date="\d+">/);
  });

  test('go into a report without their passwords', async () => {
    const text = await run('crm_report -S -f "10 minutes ago" -d /root/r; bzcat /root/r/*/pengine/pe-input-*.bz2');
    expect(text).toContain('name="passwd" value="****"');
    expect(text).not.toContain('sesame');
  });

  test('wrap around at pe-input-series-max', async () => {
    const change = 'for i in 1 2 3 4 5; do pcs resource meta web n=$i; sleep 2; done';
    const listed = await run(
      `pcs property set pe-input-series-max=2; sleep 2; rm ${INPUTS}/*; ${change}; ls ${INPUTS}`,
    );
    expect(listed).toBe('pe-input-0.bz2\npe-input-1.bz2\npe-input.last\n');
  });

  test('stay bounded, and the newest are kept', async () => {
    const change = 'for i in $(seq 90); do crm_attribute -n n -v $i; sleep 1; done';
    const [bytes, newest] = (await run(`${change}; cat ${INPUTS}/pe-input-* | wc -c; ls ${last}`)).split('\n');
    expect(Number(bytes)).toBeLessThan(110_000);
    expect(newest).toMatch(/pe-input-9\d\.bz2$/);
  });
});

test('pacemaker.log has the changes of the configuration, and the journal does not', async () => {
  const simulation = Simulation.ofFork(world);
  await run('pcs resource ban web node1.example.com; sleep 5; pcs resource clear web; sleep 5', simulation);
  const log = await run(`cut -f2 ${LOG}`, simulation);
  expect(log).toContain(
    'info: ++ /cib/configuration/constraints:  <rsc_location id="cli-ban-web-on-node1.example.com"',
  );
  expect(log).toContain("info: -- /cib/configuration/constraints/rsc_location[@id='cli-ban-web-on-node1.example.com']");
  expect(log).toMatch(/aborted by rsc_location\.cli-ban-web-on-node1\.example\.com 'create': Configuration change/);
  expect(await run('journalctl | grep -c Diff:', simulation)).toBe('0\n');
});

// The lines are those of a real cluster.
test.each([
  ['s/aes256/aes128/', 'nsscrypto: PK11_DigestFinal (decrypt) failed (err -8190)'],
  ['s/sha256/sha512/', 'rx: Unable to decrypt packet from 192.168.90.120:5405 (size 112)!'],
  ['s/sha256/none/; s/aes256/none/', 'rx: Unable to decrypt packet from 192.168.90.120:5405 (size 26)!'],
])('corosync complains of a peer after %s, until it is corrected', async (edit, line) => {
  const simulation = Simulation.ofFork(world);
  const conf = '/etc/corosync/corosync.conf';
  const restart = 'systemctl restart corosync; sleep 10';
  const recent = () => run('journalctl -u corosync --since -3s', simulation, 'node1');
  await run(`sed -i.good '${edit}' ${conf}; ${restart}`, simulation, 'node2');
  expect(await recent()).toContain(line);
  await run(`cp ${conf}.good ${conf}; ${restart}`, simulation, 'node2');
  expect(await recent()).not.toContain('decrypt');
});

test('pacemaker.log names an agent that timed out, as the real executor does', async () => {
  const create = 'pcs resource create lazy ocf:heartbeat:Delay startdelay=20 stopdelay=0 op start timeout=3s';
  const log = await run(`${create}; sleep 20; grep pacemaker-execd ${LOG}`);
  expect(log).toMatch(/\(async_action_complete\) \tinfo: Resource agent lazy_start_0\[\d+\] timed out after 3s\n/);
  expect(log).toContain('could not be executed: Timed Out (Resource agent did not complete within 3s)');
});
