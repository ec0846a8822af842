import { describe, expect, it } from 'vitest';
import { trio } from '../trio';

describe('/etc/sysconfig/pacemaker', () => {
  it('PCMK_node_start_state overrides the state that a node had', async () => {
    const { sh, restartWith } = await trio();
    await restartWith('node2', 'PCMK_node_start_state=standby');
    expect(await sh('pcs status nodes')).toContain('Standby: node2');
    await restartWith('node2', 'PCMK_node_start_state=online');
    expect(await sh('pcs status nodes')).toContain('Online: node1 node2 node3');
  });

  it('PCMK_fail_fast reboots the node when a daemon dies, from the next start on', async () => {
    const { run, attempt, wait, restartWith, bootOf } = await trio();
    const before = bootOf('node2') ?? 0;
    await run(
      'node2',
      'echo PCMK_fail_fast=yes >> /etc/sysconfig/pacemaker; killall -9 pacemaker-schedulerd; sleep 10',
    );
    await restartWith('node2');
    expect(bootOf('node2')).toBe(before);
    await attempt('node2', 'killall -9 pacemaker-schedulerd');
    await wait(90);
    expect(bootOf('node2')).toBe(before + 1);
  });

  it('PCMK_panic_action=crash panics the kernel instead', async () => {
    const { attempt, restartWith, simulation } = await trio();
    await restartWith('node2', 'PCMK_fail_fast=yes', 'PCMK_panic_action=crash');
    await attempt('node2', 'killall -9 pacemaker-attrd');
    expect(simulation.world.machines.node2?.power).toBe('crashed');
  });

  it('the logging variables choose the file, its mode and what the journal gets', async () => {
    const { run, restartWith, journal } = await trio();
    await restartWith('node2', 'PCMK_logfile=/var/log/ha.log', 'PCMK_logfile_mode=0640', 'PCMK_logpriority=info');
    await run('node2', 'pcs property set batch-limit=9');
    expect(await run('node2', 'stat -c %a /var/log/ha.log; grep -c batch-limit /var/log/ha.log')).toMatch(
      /^640\n[1-9]/,
    );
    await run('node2', '! grep batch-limit /var/log/pacemaker/pacemaker.log');
    expect(await journal('node2')).toMatch(/available in \/var\/log\/ha.log.* info: .*batch-limit/s);

    await restartWith('node2', 'PCMK_logfile=none', 'PCMK_logfacility=none');
    await run('node2', 'attrd_updater -n quiet -U 1; ! grep -r quiet /var/log/ha.log /var/log/pacemaker');
    expect(await journal('node2')).not.toContain('quiet');
    expect(await journal('node1')).toContain('quiet');
  });
});

describe('/etc/sysconfig/pcsd', () => {
  const restart = (line: string) => `echo ${line} >> /etc/sysconfig/pcsd; systemctl restart pcsd`;

  it('PCSD_PORT and PCSD_BIND_ADDR say where pcsd listens', async () => {
    const { sh, run, refusal } = await trio();
    await run(
      'node2',
      `${restart('PCSD_PORT=2300')}; ${restart('PCSD_BIND_ADDR=192.168.90.120')}; systemctl stop firewalld`,
    );
    expect(await run('node2', "ss -ltnp | awk '/pcsd/ {print $4}'")).toBe('192.168.90.120:2300\n');
    await refusal('node1', 'pcs host auth -u hacluster -p centos node2');
    await sh('pcs host auth -u hacluster -p centos node2 addr=192.168.90.120:2300');
    await refusal('node2', restart('PCSD_BIND_ADDR=10.9.9.9'));
  });

  it('PCSD_SESSION_LIFETIME ends an idle session, and PCSD_DISABLE_GUI removes the page', async () => {
    const { sh } = await trio();
    const url = 'https://node1:2224/ui';
    await sh(restart('PCSD_SESSION_LIFETIME=60'));
    const headers = await sh(`curl -ksi -d 'username=hacluster&password=centos' ${url}/login`);
    const page = `curl -ks -H 'Cookie: ${/pcsd\.sid=\w+/.exec(headers)?.[0]}' ${url}/nodes`;
    expect(await sh(`sleep 40; ${page} >/dev/null; sleep 40; ${page}`)).toContain('node3');
    expect(await sh(`sleep 70; ${page}`)).not.toContain('node3');
    expect(await sh(`${restart('PCSD_DISABLE_GUI=true')}; ${page}`)).toContain('Not Found');
  });
});
