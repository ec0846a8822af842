import { describe, expect, it } from 'vitest';
import { powerOff } from '../../../src/machine/power';
import { dummy, install, trio } from '../trio';

/** A fence agent that notes its calls in /run/calls, and fails the actions that have a file /run/fail-ACTION. */
const AGENT = install(
  '/usr/sbin/fence_note',
  `action=$(sed -n 's/^action=//p'); echo $action >> /run/calls
[ -e /run/slow-$action ] && sleep 30
[ $action = names ] && echo node3
[ ! -e /run/fail-$action ]`,
);

async function withDevice(parameters: string) {
  const cluster = await trio();
  await cluster.sh(AGENT);
  const device = parameters
    .split(' ')
    .map((pair, at) => `<nvpair id="p${at}" name="${pair.replace('=', '" value="')}"/>`);
  const xml = `<primitive id="f" class="stonith" type="fence_note"><instance_attributes id="p">${device.join('')}</instance_attributes></primitive>`;
  const create = `pcs property set symmetric-cluster=false; cibadmin -C -o resources -X '${xml}' && pcs constraint location f prefers node1 && sleep 5`;
  const calls = async () => (await cluster.sh('grep -v metadata /run/calls; : > /run/calls')).trim().split('\n');
  return { ...cluster, create: () => cluster.sh(create), calls };
}

describe('cluster properties', () => {
  it('transition-delay postpones the reaction to a change', async () => {
    const { sh } = await trio();
    expect(await sh(`pcs property set transition-delay=30s; ${dummy('a')}; sleep 20; pcs resource`)).toContain(
      'Stopped',
    );
    expect(await sh('sleep 15; pcs resource')).toContain('Started');
  });

  it.each([
    ['node-action-limit=0', 3],
    ['node-action-limit=2', 2],
    ['batch-limit=1', 1],
  ])('%s lets %i starts run at once on a node', async (property, count) => {
    const { sh } = await trio();
    await sh(
      `pcs property set ${property}; pcs node standby --all; for r in a b c; do ${dummy('$r', 'op_sleep=4')}; done; sleep 60`,
    );
    expect((await sh('pcs node unstandby node1; sleep 2; pcs resource')).match(/Starting/g)).toHaveLength(count);
  });

  it.each([
    [-1, 2],
    [1, 1],
  ])('migration-limit=%i lets %i migrations run at once', async (limit, count) => {
    const { sh } = await trio();
    await sh(`pcs property set migration-limit=${limit}; pcs node standby node2 node3
      for r in a b; do ${dummy('$r', 'op_sleep=4 meta allow-migrate=true')}; done; pcs node unstandby node2; sleep 40
      pcs constraint location a prefers node1; pcs constraint location b prefers node1; sleep 40`);
    const during = await sh('pcs node standby node1; sleep 2; cibadmin -Q -o status');
    expect(during.match(/operation="migrate_to"[^>]*op-status="-1"/g)).toHaveLength(count);
    expect((await sh('sleep 60; pcs resource')).match(/Started node2/g)).toHaveLength(2);
  });

  it('shutdown-escalation ends a shutdown that takes too long', async () => {
    const { sh, run, journal } = await trio();
    await sh(`pcs property set shutdown-escalation=10s
      pcs resource create a Delay startdelay=0 mondelay=0 stopdelay=100 op stop timeout=200s; pcs constraint location a prefers node2; sleep 120`);
    await run('node2', 'systemctl stop --no-block pacemaker; sleep 15; ! systemctl is-active pacemaker');
    expect(await journal('node2')).toContain('Shutdown Escalation just popped');
  });

  it('cluster-delay limits the wait for a node that sends no result', async () => {
    const { sh, run, journals } = await trio();
    await sh(
      `pcs property set cluster-delay=5s; ${dummy('a', '--disabled op start timeout=5s')}; pcs constraint location a prefers node2; sleep 5`,
    );
    await run('node2', 'kill -STOP $(pidof pacemakerd pacemaker-execd)');
    await sh('pcs resource enable a; sleep 15');
    expect(await journals()).toContain('Node node2 did not send start result (via controller) within 10000ms');
    expect(await sh('pcs resource failcount')).toContain('node2: INFINITY');
  });

  it('stonith-watchdog-timeout without sbd stops Pacemaker', async () => {
    const { sh, attempt, journal } = await trio();
    await sh('crm_attribute -n stonith-watchdog-timeout -v 10; sleep 10');
    expect((await attempt('node2', 'systemctl is-active pacemaker')).status).not.toBe(0);
    expect(await journal('node2')).toContain('stonith-watchdog-timeout configured (10) but SBD not active');
  });

  it.each([
    ['stop', 0],
    ['panic', 1],
  ])('fence-reaction=%s reboots a node that hears of its fencing %i times', async (reaction, reboots) => {
    const { sh, bootOf, attempt } = await trio();
    const before = bootOf('node3') ?? 0;
    await sh(`pcs property set fence-reaction=${reaction}; stonith_admin --confirm node3; sleep 90`);
    expect(bootOf('node3')).toBe(before + reboots);
    expect((await attempt('node3', 'systemctl is-active pacemaker')).status).not.toBe(0);
  });

  it.each([
    ['', 2],
    ['false', 1],
  ])("concurrent-fencing='%s' has %i nodes fenced at once on CentOS", async (value, count) => {
    const { sh, run, create, simulation } = await withDevice('pcmk_host_list=node2,node3 pcmk_action_limit=-1');
    await create();
    await sh(
      `touch /run/slow-reboot; pcs property set stonith-enabled=true no-quorum-policy=ignore concurrent-fencing=${value} --force`,
    );
    // A node that is lost together with the DC is fenced only if it ran something.
    await sh(`pcs property set symmetric-cluster=true; ${dummy('a', 'clone')}; sleep 5`);
    expect(await sh('pcs property --defaults')).toContain('concurrent-fencing: true');
    // The DC is always fenced last, so the others are the ones to fail.
    const dc = await sh('crmadmin -D');
    const others = ['node1', 'node2', 'node3'].filter((node) => !dc.includes(node));
    const graph = await sh(`crm_simulate -LR -f ${others.join(' -f ')} -D /run/g >/dev/null; cat /run/g`);
    expect(/"stonith [^"]*" -> "stonith /.test(graph)).toBe(count === 1);
    simulation.runtime.transact((world) => {
      for (const node of ['node2', 'node3']) powerOff(world, node);
    });
    expect(await run('node1', 'sleep 20; grep -c reboot /run/calls')).toBe(`${count}\n`);
  });

  it('stonith-max-attempts limits the attempts on a node', async () => {
    const { sh, run, create, journals } = await withDevice('pcmk_host_list=node3 pcmk_reboot_retries=1');
    await create();
    await sh('touch /run/fail-reboot; pcs property set stonith-enabled=true stonith-max-attempts=3');
    await run('node3', 'killall -9 corosync');
    expect(await sh('sleep 120; grep -c reboot /run/calls')).toBe('3\n');
    expect(await journals()).toContain('Too many failures (3) to fence node3, giving up');
  });
});

describe('shutdown-lock', () => {
  async function locked(properties = '') {
    const cluster = await trio();
    await cluster.sh(`pcs property set shutdown-lock=true ${properties}; ${dummy('a', 'op monitor interval=5s')}
      pcs resource move a node2; pcs cluster stop node2; sleep 10`);
    expect(await cluster.sh('pcs resource')).toMatch(/Stopped.*LOCKED/);
    return cluster;
  }

  it('keeps a resource for its node, and is gone once it runs there again', async () => {
    const { sh, run } = await locked();
    expect(await sh('pcs cluster start node2 --wait; sleep 10; pcs resource')).toMatch(/Started node2\n/);
    expect(await sh('cibadmin -Q -o status')).not.toContain('shutdown-lock');
    expect(await run('node2', 'rm /run/Dummy-a.state; sleep 10; pcs resource failcount')).toContain('node2: 1');
  });

  it('ends when the resource is refreshed on that node', async () => {
    const { sh } = await locked();
    expect(await sh('pcs resource refresh a; sleep 5; pcs resource')).toContain('LOCKED');
    expect(await sh('pcs resource refresh a node=node2; sleep 5; pcs resource')).toMatch(/Started node[13]/);
  });

  it('ends after shutdown-lock-limit', async () => {
    const { sh } = await locked('shutdown-lock-limit=60s');
    expect(await sh('sleep 60; pcs resource')).toMatch(/Started node[13]/);
    expect(await sh('cibadmin -Q -o status')).not.toContain('shutdown-lock');
  });
});

describe('resources that the cluster leaves alone', () => {
  it('maintenance-mode suspends monitors, and its end finds what has happened meanwhile', async () => {
    const { sh } = await trio();
    await sh(
      `pcs node standby node2 node3; ${dummy('a', 'op monitor interval=5s --wait')}; pcs property set maintenance-mode=true`,
    );
    expect(await sh('sleep 1; pcs resource debug-stop a >/dev/null; sleep 20; pcs resource failcount')).toBe(
      'No failcounts\n',
    );
    expect(
      await sh('pcs property set maintenance-mode=false; sleep 10; ls /run/Dummy-a.state; pcs resource failcount'),
    ).toMatch(/state\n.*node1: 1/s);
  });

  it('an unmanaged resource is watched but not moved, and a stopped one has nowhere to move from', async () => {
    const { sh, refusal } = await trio();
    await sh(
      `pcs node standby node2 node3; ${dummy('a', 'op monitor interval=5s --wait')}; pcs resource unmanage a; pcs node unstandby --all`,
    );
    expect(await refusal('node1', 'pcs resource move a node2')).toContain("'a' is unmanaged");
    expect(await sh('pcs resource debug-stop a; sleep 10; pcs resource')).toMatch(/(FAILED|Stopped).*unmanaged/);
    expect(await sh('pcs resource debug-start a; sleep 10; pcs resource')).toMatch(/Started node1.*unmanaged/);
    expect(await refusal('node1', `${dummy('b', '--disabled')}; pcs resource move b node2`)).toContain('not running');
  });
});

it('crm_resource checks and fails an instance of a unique clone', async () => {
  const { sh } = await trio();
  await sh(
    `pcs node standby node2 node3; ${dummy('u', 'clone globally-unique=true clone-max=2 clone-node-max=2')}; sleep 5`,
  );
  await sh('crm_resource --force-check -r u:1');
  expect(await sh('crm_resource --fail -r u:1 -N node1; sleep 5; crm_mon -1f')).toMatch(
    /u:1: migration-threshold=\d+ fail-count=1 /,
  );
});

describe('operation options', () => {
  it('start-delay postpones a start', async () => {
    const { sh } = await trio();
    await sh(
      `pcs node standby node2 node3; ${dummy('a', 'op start start-delay=30s')}; sleep 25; test ! -e /run/Dummy-a.state`,
    );
    expect(await sh('sleep 10; pcs resource')).toContain('Started node1');
  });

  it('a monitor with a long start-delay holds up nothing, and ends with its resource', async () => {
    const { sh } = await trio();
    await sh(`pcs node standby node2 node3; ${dummy('a', 'op monitor interval=5s start-delay=500s')}; sleep 5`);
    expect(await sh('pcs resource disable a --wait=20; sleep 520; pcs resource failcount')).toBe('No failcounts\n');
    expect(
      await sh(
        'pcs resource enable a; sleep 5; rm /run/Dummy-a.state; sleep 200; pcs property set batch-limit=9; sleep 285; pcs resource failcount',
      ),
    ).toBe('No failcounts\n');
    expect(await sh('sleep 20; pcs resource failcount')).toContain('node1: 1');
  });

  it('a cleanup releases the transition that waits for a delayed monitor', async () => {
    const { sh } = await trio();
    await sh(
      `${dummy('a', 'op monitor interval=5s start-delay=200s')}; sleep 5; pcs resource update a op monitor interval=5s start-delay=0s`,
    );
    expect(await sh(`pcs resource refresh a; ${dummy('b')}; sleep 10; pcs resource`)).toMatch(/b\t.*Started/);
  });

  it('interval-origin sets the time of day of a monitor', async () => {
    const { sh } = await trio();
    const origin = `interval-origin=$(date -u -d '+9 minutes' +%FT%TZ)`;
    await sh(
      `pcs node standby node2 node3; ${dummy('a', `op monitor interval=1h ${origin}`)}; sleep 5; rm /run/Dummy-a.state`,
    );
    expect(await sh('sleep 500; pcs resource failcount')).toBe('No failcounts\n');
    expect(await sh('sleep 60; pcs resource failcount')).toContain('node1: 1');
  });

  it.each([
    ['true', 'Starting'],
    ['no', 'Stopped'],
  ])('record-pending=%s shows a start as %s', async (value, state) => {
    const { sh } = await trio();
    await sh(
      `pcs resource op defaults update record-pending=${value}; ${dummy('a', 'op_sleep=8 --disabled')}; sleep 20`,
    );
    expect(await sh('pcs resource enable a; sleep 2; pcs resource')).toContain(state);
  });

  it('trace_ra keeps the newest traces of a packaged agent', async () => {
    const { sh } = await trio();
    await sh(`pcs node standby node2 node3; ${dummy('a', 'trace_ra=1 op monitor interval=2s')}; sleep 40`);
    const folder = '/var/lib/heartbeat/trace_ra/Dummy';
    expect(await sh(`cat ${folder}/a.start.*`)).toMatch(/INSTANCE=a\n.*write \/run\/Dummy-a.state\n.* exit 0\n$/s);
    expect(await sh(`ls ${folder} | grep -c monitor`)).toBe('10\n');
  });

  it("trace_ra traces the commands of the administrator's own agent, and leaves its error stream alone", async () => {
    const { sh, attempt } = await trio();
    const path = '/usr/lib/ocf/resource.d/own/Agent';
    await sh(install(path, '. /usr/lib/ocf/lib/heartbeat/ocf-shellfuncs\ntouch /run/up\necho oops >&2'));
    expect((await attempt('node1', `OCF_RESKEY_trace_ra=1 ${path} start`)).stderr).toBe('oops\n');
    expect(await sh('cat /var/lib/heartbeat/trace_ra/Agent/default.start.*')).toContain('+ touch /run/up\n');
  });
});

describe('fencing parameters', () => {
  it('pcmk_monitor_action and pcmk_monitor_retries apply to the start of the device', async () => {
    const { sh, create, calls } = await withDevice('pcmk_monitor_action=look pcmk_monitor_retries=3');
    await sh('touch /run/fail-look');
    await create();
    expect(await calls()).toEqual(['look', 'look', 'look']);
    expect(await sh('pcs stonith')).toContain('Stopped');
  });

  it.each([
    ['list', 'dynamic-list', 'names'],
    ['status', 'status', 'state'],
  ])('pcmk_%s_action, _retries and _timeout apply to the search for a device', async (action, check, own) => {
    const parameters = `pcmk_host_check=${check} pcmk_${action}_action=${own} pcmk_${action}_retries=3 pcmk_${action}_timeout=10`;
    const { sh, attempt, create, calls } = await withDevice(parameters);
    await create();
    await calls();
    await sh('stonith_admin --reboot node3');
    expect(await calls()).toEqual([own, 'reboot']);
    await attempt('node1', `sleep 61; touch /run/fail-${own}; stonith_admin --list node3`);
    expect(await calls()).toEqual([own, own, own]);
    const seconds = await sh(
      `sleep 61; touch /run/slow-${own}; SECONDS=0; stonith_admin --list node3 &>/dev/null; echo $SECONDS`,
    );
    expect(Math.abs(Number(seconds) - 10)).toBeLessThanOrEqual(1);
  });

  it.each([
    [1, 1],
    [-1, 2],
  ])('pcmk_action_limit=%i lets a device fence %i nodes at once', async (limit, count) => {
    const { sh, create } = await withDevice(`pcmk_host_list=x,y pcmk_action_limit=${limit}`);
    await create();
    await sh('touch /run/slow-reboot; for n in x y; do stonith_admin --reboot $n &>/dev/null & done; sleep 10');
    expect(await sh('grep -c reboot /run/calls')).toBe(`${count}\n`);
  });
});
