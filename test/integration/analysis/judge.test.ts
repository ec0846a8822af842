import { expect, test } from 'vitest';
import { healthOf } from '../../../src/analysis/health/health';
import { problemText } from '../../../src/analysis/judge/messages';
import { type Observation, observe } from '../../../src/analysis/judge/observe';
import { baselineOf } from '../../../src/analysis/stress/baseline';
import { runScenario } from '../../../src/analysis/stress/run';
import { scenariosOf } from '../../../src/analysis/stress/scenarios';
import { sceneViewOf } from '../../../src/engine/feeds/scene-view';
import { recordScenario } from '../../../src/engine/stress/replay';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { headlineOf } from '../../../src/pages/student/topology/statements/details';
import { clientsOf } from '../../../src/views/client-probe';
import { machinesOf } from '../machines';

/** A practice cluster, whose every instant the judge sees. Its group `web` runs on node1. */
async function judged(name: string) {
  const machines = machinesOf(await startWorld(`after-practice-${name}`, 1));
  const { runtime } = machines.simulation;
  let latest: Observation | undefined;
  runtime.onLeave = (world) => {
    latest = observe(world, latest);
  };
  await machines.wait(1);
  const web = () => observe(runtime.world, latest).services.find(({ service }) => service.id === 'web');
  const moveToNode2 = () => machines.run('node2', 'pcs resource move-with-constraint web node2 --wait=120; sleep 5');
  return { ...machines, web, moveToNode2 };
}

const PAGE = '/var/www/html/index.html';

test('a page that is edited where it is served is the right content', async () => {
  const { run, web } = await judged('trio');
  await run('node1', `echo something new > ${PAGE}; sleep 1`);
  expect(web()).toMatchObject({ isUp: true, outages: [] });
});

test("pages may differ in the node's name", async () => {
  const { run, web, moveToNode2 } = await judged('trio');
  for (const node of ['node1', 'node2']) await run(node, `echo "Served by $(hostname)" > ${PAGE}; sleep 1`);
  await moveToNode2();
  expect(web()).toMatchObject({ isUp: true, holders: ['node2'] });
});

test.each([
  ['another page', `echo last year > ${PAGE}`, { kind: 'other-content', machine: 'node2' }],
  ['no page', `rm ${PAGE}`, { kind: 'http-error', machine: 'node2', status: 403 }],
  ['a closed port', 'firewall-cmd --remove-service=http', { kind: 'no-answer', port: 80, how: 'prohibited' }],
])('a service that the cluster has started is down on a node with %s', async (_, slip, problem) => {
  const { run, web, moveToNode2 } = await judged('trio');
  await run('node2', slip);
  await moveToNode2();
  expect(web()).toMatchObject({ isUp: false, holders: ['node2'], problem });
});

test('a lost page is still missed when a resource joins the group, until the server is redefined', async () => {
  const { run, web, simulation } = await judged('trio');
  const worlds = [simulation.runtime.world];
  const stateAfter = async (command: string) => {
    await run('node1', command);
    const { health } = clientsOf(simulation.runtime.world, worlds, healthOf);
    worlds.unshift(simulation.runtime.world);
    return health.state;
  };
  expect(await stateAfter(`chmod 600 ${PAGE}; sleep 1`)).toBe('down');
  expect(await stateAfter('pcs resource create job ocf:heartbeat:Dummy --group web --wait')).toBe('down');
  expect(web()?.isUp, 'as grading sees it').toBe(false);
  expect(await stateAfter('pcs resource delete job')).toBe('down');
  expect(await stateAfter('pcs resource update website client=curl --wait')).toBe('degraded');
});

test('a server that accepts connections and says nothing is down', async () => {
  const { run, web } = await judged('trio');
  await run('node1', 'pkill -STOP httpd; sleep 1');
  expect(web()?.problem).toMatchObject({ kind: 'no-answer', how: 'silent' });
  expect(problemText(web()!.problem!).en).toMatch(/\(Operation timed out\)\.$/);
});

test('a service that still answers is up without Pacemaker', async () => {
  const { run, web } = await judged('trio');
  await run('node1', 'pcs property set maintenance-mode=true; sleep 5; pcs cluster stop --all; sleep 5');
  expect(web()).toMatchObject({ isUp: true, outages: [] });
});

test('a file that was deleted is not lost', async () => {
  const { run, web, moveToNode2 } = await judged('san');
  await run('node1', 'touch /var/www/html/old; sync; sleep 1; rm /var/www/html/old; sleep 1');
  await moveToNode2();
  expect(web()).toMatchObject({ isUp: true, lostFiles: 0 });
});

test('a scenario and its replay say the same of a service whose disk is gone', async () => {
  const world = await startWorld('after-practice-san', 1);
  const baseline = await baselineOf(world);
  const scenario = scenariosOf(baseline).find(({ id }) => id === 'storage-path:node1:node4:internal');
  if (!scenario) throw new Error('the scenario is missing');
  const { outages } = await runScenario(baseline, scenario);
  const { moments } = await recordScenario(world, scenario);
  const view = sceneViewOf(moments.at(-1) ?? world, moments.slice(0, -1));
  expect(headlineOf(view, 'en')).toMatchObject({ tone: 'bad', title: 'web has lost its storage' });
  expect(view.clients).toMatchObject([{ servedBy: null, problem: { kind: 'storage' } }]);
  const ms = view.clock.now - (view.clients[0]?.downSince ?? 0);
  expect(outages).toEqual([{ service: 'web', recovered: false, ms, bestMs: ms, worstMs: ms }]);
});
