import { expect, test } from 'vitest';
import { sceneViewOf } from '../../../src/engine/feeds/scene-view';
import { TimelineBranch } from '../../../src/engine/timeline/branch';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { leadOf } from '../../../src/pages/student/topology/statements/sentence';
import { machinesOf } from '../machines';

const PAGE = '/var/www/html/index.html';

test('a site comes back only if it has served a page before', async () => {
  const empty = machinesOf({ ...(await startWorld('after-apache', 1)), enforcesLabels: true });
  const node = sceneViewOf(empty.simulation.world).resources.website?.places[0]?.machine ?? '';
  await empty.run(node, `rm ${PAGE}; chcon -t unlabeled_t /var/www/html`);

  const { run, simulation } = machinesOf({ ...empty.simulation.world });
  const { runtime } = simulation;
  const branch = new TimelineBranch();
  branch.follow(runtime);
  const viewAfter = async (line: string) => {
    await run(node, `${line}; sleep 6`);
    return sceneViewOf(runtime.world, [...branch.leadingTo(runtime.world)].toReversed());
  };

  await viewAfter('true');
  expect(leadOf(await viewAfter(`echo Hello > ${PAGE}`)).kind).toBe('wrong-answer');
  const first = await viewAfter('restorecon -R /var/www/html');
  expect(first.serviceCheck.isAnswered).toBe(true);
  expect(first.services.flatMap(({ outages }) => outages)).toEqual([]);
  expect(first.clients.flatMap(({ lastOutage }) => lastOutage ?? [])).toEqual([]);
  expect(leadOf(first).kind).not.toBe('came-back');

  await viewAfter(`chcon -t user_home_t ${PAGE}`);
  expect(leadOf(await viewAfter(`restorecon ${PAGE}`))).toMatchObject({
    kind: 'came-back',
    waitedMs: expect.closeTo(6000, -3),
  });
});
