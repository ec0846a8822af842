// What a student in a lab with steps sends to a class server.
import { expect, onTestFinished, test, vi } from 'vitest';
import { LIMITS, type Member } from '../../../src/classroom/live/protocol';
import { endFileIn, endsOnDisk } from '../../../src/cli/grade/ends-on-disk';
import { readAs } from '../../../src/engine/class/code';
import { lectureSchema } from '../../../src/engine/class/lecture';
import type { Run } from '../../../src/engine/class/run';
import { ImportedLabs } from '../../../src/engine/persistence/imported-labs';
import { answerPortfolio, type PortfolioRequests } from '../../../src/engine/portfolio/requests';
import { Player } from '../../../src/engine/replay/player';
import { stageOf } from '../../../src/engine/replay/stage-of';
import { simulations } from '../../../src/engine/simulations';
import { carriedStart } from '../../../src/engine/steps/carried-start';
import { packLegs, unpackLegs } from '../../../src/engine/steps/packed-legs';
import { temporaryFile } from '../../cases/quorate';
import { Browser } from '../classroom/browser';
import type { Computer } from '../classroom/computer';
import { UnreliableClass } from '../classroom/unreliable-class';
import type { Workspace } from '../engine/workspace';
import { NEW_ADDRESS } from './day';
import { goOn, open, reachLastExercise, resultOf } from './student';

function askerOf({ engine, store }: Workspace) {
  const labs = new ImportedLabs(engine, store);
  return <Name extends keyof PortfolioRequests>(name: Name, ...params: Parameters<PortfolioRequests[Name]>) =>
    answerPortfolio(labs, simulations, [name, ...params]) as ReturnType<PortfolioRequests[Name]>;
}

async function browserOf(page: Workspace, network: UnreliableClass, member: Member): Promise<Browser> {
  const author = { name: member.name, sender: member.id };
  const ask = askerOf(page);
  const workspace: Partial<Computer> = {
    startedLabs: () => ask('startedLabs'),
    capture: (lab) => ask('capture', author, lab),
    async merge(work) {
      const bytes = await ask('catchUp', author, work);
      return bytes && { bytes, labs: await ask('merge', bytes, 'record') };
    },
  };
  const browser = new Browser(network, member, workspace as Computer);
  await browser.reload();
  return browser;
}

test('slides give no result, neither handed in, nor captured, nor in a work file', async () => {
  const page = await open();
  const ask = askerOf(page);
  await page.type(0, 'mkdir notes');

  await expect(resultOf(page)).rejects.toThrow('slides have no result');
  expect(await ask('capture', { name: 'Kim' }, 'day--notes--slides')).toMatchObject({ results: [], run: {} });
  await goOn(page, 'day--notes');
  await page.type(0, 'touch notes/today');
  expect(await ask('collect', { name: 'Kim' }, null, true)).toMatchObject({ results: 1, omitted: [] });
});

test('earlier steps are sent once, and reach the instructor and another computer with each run', async () => {
  const network = new UnreliableClass();
  onTestFinished(() => network.close());
  const member = network.store.join('Kim');
  const page = await open();
  const school = await browserOf(page, network, member);
  const work = async (line: string) => {
    await page.type(0, line);
    school.sender.noteChange('day--address');
    await school.flush();
  };
  await reachLastExercise(page);
  await work('true');
  const earlier = (await resultOf(page)).run?.start.earlier;

  const sent: string[] = [];
  network.onServed = async ({ url }) =>
    void sent.push(JSON.parse(new URL(url).searchParams.get('part') ?? '{}').kind ?? 'result');
  await work('echo later >> own');
  await work('ls');
  await work(NEW_ADDRESS);
  await work('pcs status');
  network.onServed = undefined;
  expect(sent).toEqual(['run', 'run', 'result', 'run', 'run']);
  expect(school.sender.isConfirmed).toBe(true);

  const { parts } = network.store;
  const { code } = JSON.parse(
    Buffer.from(parts.content(member.id, parts.head(member.id).open?.version ?? 0)).toString(),
  );
  expect(() => readAs(lectureSchema, code)).toThrow();
  expect(readAs(lectureSchema, await network.instructor.cluster(member.id)).run.start.earlier).toEqual(earlier);

  const home = await open();
  await (await browserOf(home, network, member)).receive();
  await home.enter('lab.open', { lab: 'day--address' });
  expect(home.file('node1', '/root/own')).toBe('mine\nlater\n');
});

test('the instructor’s copy of a cluster goes on from the world that the server has confirmed', async () => {
  const network = new UnreliableClass();
  onTestFinished(() => network.close());
  const member = network.store.join('Kim');
  const page = await open();
  const school = await browserOf(page, network, member);
  // All tests share the ends in memory, and another one may have typed the same at the same times.
  await page.type(0, 'echo confirmed');
  await reachLastExercise(page);
  await school.flush();
  await page.type(0, 'echo later >> own');
  school.sender.noteChange('day--address');
  await school.flush();

  const folder = `${temporaryFile('class.db', '')}-steps`;
  network.endFiles = (key) => endFileIn(folder, key);
  expect((await network.instructor.confirmedEnd(member.id)).size).toBe(0);

  const code = await network.instructor.cluster(member.id);
  const { start } = readAs(lectureSchema, code).run;
  const grader = stageOf(page.engine, simulations);
  const graded = { ...start, lab: 'day--address--slides', earlier: start.earlier?.slice(0, -1) };
  await carriedStart({ ...grader, ends: endsOnDisk(folder) }, graded);
  await expect(network.client(member.code).confirmedEnd(member.id)).rejects.toThrow();

  const tab = await open();
  const played = vi.spyOn(Player.prototype, 'play');
  const answer = await tab.ask('class', ['follow', code, await network.instructor.confirmedEnd(member.id)]);
  const replayed = played.mock.contexts.map((player) => (player as Player).simulation.runtime.world.lab?.id);
  expect(replayed).toEqual(['day--address--slides', 'day--address']);
  expect(answer).toEqual({ scenes: [expect.objectContaining({ text: 'echo later >> own' })] });
});

test('2,000 commands that were typed key by key take less than a quarter of what a result may have', () => {
  let seed = 1;
  const random = (limit: number) => {
    seed = (seed * 48_271) % 2_147_483_647;
    return seed % limit;
  };
  // Random letters compress worse than any real command.
  const typed = () => [...Array.from({ length: 50 }, () => String.fromCharCode(97 + random(26))), '\r'];
  const parts = Array.from({ length: 25 }, (): Run['legs'] => {
    const keys = Array.from({ length: 80 }, typed).flat();
    return [{ log: keys.map((key) => [40 + random(400), key]), time: 0 }];
  });

  const packed = parts.map(packLegs);
  expect(packed.join('').length).toBeLessThan(LIMITS.runBytes / 4);
  expect(packed.map(unpackLegs)).toEqual(parts);
});
