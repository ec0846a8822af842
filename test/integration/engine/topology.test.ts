import { describe, expect, it } from 'vitest';
import { runTrials } from '../../../src/analysis/health/run-trials';
import { concealed } from '../../../src/engine/feeds/concealment';
import { sceneViewOf } from '../../../src/engine/feeds/scene-view';
import { visibleHistory } from '../../../src/engine/feeds/visible-history';
import type { Fault } from '../../../src/faults/fault';
import { injectFault } from '../../../src/faults/inject';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { entryText } from '../../../src/pages/student/timeline/entry-text';
import { headlineOf } from '../../../src/pages/student/topology/statements/details';
import { accountsOf } from '../../../src/views/account/accounts';
import { relevantCauses, withMergedFaults } from '../../../src/views/causes';
import type { World } from '../../../src/world/world';
import { machinesOf } from '../machines';
import { trio } from '../trio';

/** A practice cluster whose every instant is shown to the view's client. */
async function watch(name: string) {
  const machines = machinesOf(await startWorld(`after-practice-${name}`, 1));
  const { runtime } = machines.simulation;
  const earlier: World[] = [];
  runtime.onLeave = (world) => earlier.push(world);
  await machines.wait(1);
  const view = () => sceneViewOf(runtime.world, earlier);
  const inject = (fault: Fault) => expect(runtime.transact((world) => injectFault(world, fault))).toBe(null);
  return { ...machines, runtime, view, inject, headline: () => headlineOf(view(), 'en') };
}

describe('the topology of a real run', () => {
  it('follows a crashed node through fencing and failover until it rejoins', async () => {
    const { view, inject, wait, headline, runtime } = await watch('trio');
    expect(view().clients).toMatchObject([
      { address: '192.168.90.200', port: 80, servedBy: 'node1', lastOutage: null },
    ]);
    const crashed = runtime.world.now;
    inject({ kind: 'power', machine: 'node1', action: 'crash' });
    await wait(2);
    expect(view().clients).toMatchObject([{ servedBy: null, downSince: crashed }]);
    expect(headline().title).toBe('node1 is down');
    await wait(9);
    expect(view().machines.node1?.fence).toMatchObject({ state: 'done', reason: 'lost' });
    expect(headline().title).toBe('The service is up, but node1 was fenced');
    expect(headline().detail).toMatch(/^web failed over to node[23] /);
    const { lastOutage } = view().clients[0] ?? {};
    const entry = (resource: string) =>
      runtime.world.history.findLast(({ kind, facts }) => kind === 'resource.started' && facts.resource === resource);
    expect(lastOutage?.from).toBe(crashed);
    expect(lastOutage?.to).toBeGreaterThanOrEqual(entry('vip')?.time ?? Number.NaN);
    expect(lastOutage?.to).toBeLessThanOrEqual(entry('website')?.time ?? Number.NaN);
    await wait(90);
    expect(view().machines.node1?.fence).toBeUndefined();
    expect(headlineOf(sceneViewOf(runtime.world, [], await runTrials(runtime.world)), 'en')).toMatchObject({
      tone: 'good',
      title: 'The cluster is healthy',
    });
  });

  it('shows a group as failed when a member cannot start, and a node that no device can fence', async () => {
    const { view, run, headline } = await watch('trio');
    await run(
      'node1',
      'pcs resource create data Filesystem device=/dev/none directory=/srv fstype=xfs --group web; sleep 90',
    );
    expect(view().resources.web?.places).toMatchObject([{ state: 'failed' }]);
    expect(headline()).toMatchObject({ tone: 'bad', title: 'The service is up, but data has failed' });
    await run('node1', 'pcs stonith update kvm pcmk_host_map="node1:node1;node2:node2" pcmk_host_list=; sleep 5');
    expect(view().sites[0]?.fencing).toMatchObject({ node1: [{ device: 'kvm', isCertain: true }], node3: [] });
  });

  it('calls a split brain by its name', async () => {
    const { view, inject, wait, headline } = await watch('unfenced');
    inject({ kind: 'link', from: 'node1', to: 'node2', cut: true });
    await wait(30);
    expect(headline()).toEqual({
      tone: 'danger',
      title: 'Split brain',
      detail: 'node1 and node2 both run vip and website.',
    });
    expect(view().clients[0]?.holders).toEqual(['node1', 'node2']);
  });

  it('keeps the cause of a problem out of the view and the history under the locks', async () => {
    const { view, inject, run, wait, runtime } = await watch('trio');
    inject({ kind: 'cable', machine: 'node1', nic: 'eth1', plugged: false });
    inject({ kind: 'link', from: 'node1', to: 'node2', cut: true });
    await run('node3', 'systemctl stop pcsd; iptables -A INPUT -p icmp -j DROP');
    await wait(20);
    const { world } = runtime;
    const locked: World = {
      ...world,
      lab: { id: 'drill', reached: {}, locked: ['faults', 'causes'], began: world.sequence },
    };
    const secrets = [/"plugged":false/, /"verdict"/, /"blocks":\[\{/, /"reason":"lost"/, /"isCertain"/];
    for (const secret of secrets) {
      expect(JSON.stringify(view())).toMatch(secret);
      expect(JSON.stringify(concealed(locked, view()))).not.toMatch(secret);
    }
    expect(concealed(locked, view()).machines.node1?.fence).toMatchObject({ state: 'done' });
    const kinds = visibleHistory(locked).map(({ kind }) => kind);
    expect(kinds).toContain('pacemaker.fenced');
    expect(kinds.filter((kind) => /^(fault|link|unit|command)\./.test(kind))).toEqual([]);
  });
});

describe('the timeline of a real run', () => {
  const phasesAfter = async (name: string, seconds: number, ...faults: Fault[]) => {
    const { inject, wait, runtime } = await watch(name);
    const began = runtime.world.now;
    faults.forEach(inject);
    await wait(seconds);
    const history = withMergedFaults(runtime.world.history);
    const incident = accountsOf(runtime.world, []).at(-1);
    expect(incident?.from).toBe(began);
    const names = incident?.phases.map(({ name, to }) => (to === null ? `${name}…` : name));
    return { names, incident, history };
  };

  it('has the phases of a lost node, which add up to the incident and leave out its return', async () => {
    const { names, incident } = await phasesAfter('trio', 120, { kind: 'power', machine: 'node1', action: 'crash' });
    expect(names).toEqual(['token', 'membership', 'fencing', 'recovery']);
    const { from = 0, phases = [] } = incident ?? {};
    const to = incident?.to ?? Number.NaN;
    expect(phases.reduce((sum, phase) => sum + (phase.to ?? 0) - phase.from, 0)).toBe(to - from);
    expect(to - from).toBeLessThan(15_000);
  });

  it('has other phases for a crashed service, and an open one while fencing fails', async () => {
    const killed = await phasesAfter('trio', 40, {
      kind: 'process',
      machine: 'node1',
      resource: 'website',
      action: 'kill',
    });
    expect(killed.names).toEqual(['detection', 'recovery']);
    const stuck = await phasesAfter(
      'trio',
      90,
      { kind: 'fence', machine: 'node1', state: 'fails' },
      { kind: 'power', machine: 'node1', action: 'crash' },
    );
    expect(stuck.names).toEqual(['token', 'membership', 'unfenced…']);
  });

  it('traces a lost quorum back to one fault that names only cluster nodes', async () => {
    const { simulation, wait } = await trio();
    simulation.runtime.transact((world) => injectFault(world, { kind: 'preset', preset: 'isolate', machine: 'node1' }));
    await wait(20);
    const history = withMergedFaults(simulation.world.history);
    const lost = history.findLast(({ kind }) => kind === 'quorum.lost');
    const causes = relevantCauses(history, lost?.id ?? -1).map((cause) => entryText(cause, 'en'));
    expect(causes.at(-1)).toBe('link cut: node1 – node2, node3 (internal)');
    expect(causes).toHaveLength(3);
  });
});
