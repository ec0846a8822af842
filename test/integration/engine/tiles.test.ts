import { beforeAll, describe, expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { realWallClock } from '../../../src/engine/clock/wall-clock';
import type { WorkerPool } from '../../../src/engine/exam/protocol';
import { examineNow } from '../../../src/engine/exam/start-run';
import { untilGoalsReturn } from '../../../src/engine/playback/until-goals-return';
import type { Lab } from '../../../src/lab/format/model';
import { type ExamProgress, runExam } from '../../../src/lab/grading/exam';
import { condition, tinyLab, typed } from '../../../src/lab/grading/testing';
import { labWorld } from '../../../src/lab/worlds/lab-world';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { TileBoard } from '../../../src/views/tiles/board';
import { downtimeIn } from '../../../src/views/tiles/outcome';
import type { TestTile } from '../../../src/views/tiles/tile-view';
import type { World } from '../../../src/world/world';
import { after } from '../stress-runs';

const PATIENT = { timeout: 240_000 };
const NO_WORKERS: WorkerPool = { spareWorkers: 0, lease: () => ({ workers: [], release() {} }) };

const told = ({ name, state, outcome }: TestTile) => `${name.en}: ${state}, ${outcome?.en}`;

async function tested(lab: Lab, world: World, triesUnfinishedWork = true) {
  const board = new TileBoard(lab.exam);
  const shown: TestTile[][] = [];
  const progress: ExamProgress = (_done, _of, attempt, tried) => {
    if (tried) board.addDerived(tried);
    if (attempt) board.add(attempt);
    shown.push(board.tiles);
  };

  const order = { lab, world, earlier: [], triesUnfinishedWork };
  const result = await examineNow(order, NO_WORKERS, progress, realWallClock());
  return { result, board, shown, tiles: board.tiles.map(told) };
}

describe('the fence race', () => {
  let lab: Lab;
  let start: World;

  beforeAll(async () => {
    const catalogue = labCatalogue();
    lab = await catalogue.lab('fence-race');
    start = await labWorld(lab, 1, (id) => catalogue.lab(id));
  }, PATIENT.timeout);

  function withDelayOn(delayed: string): Promise<World> {
    const devices = ['node1', 'node2'].map(
      (node) =>
        `pcs stonith create kill-${node} fence_virsh ip=192.168.122.1 username=root password=centos ` +
        `pcmk_host_map=${node}.example.com:${node} ${node === delayed ? 'pcmk_delay_base=5s' : ''}`,
    );
    return typed(start, `${devices.join('; ')}; pcs property set stonith-enabled=true; crm_resource --wait`);
  }

  test('with the delay on the wrong device is lost, can be watched, and earns nothing', PATIENT, async () => {
    const world = await withDelayOn('node2');
    const { result, board, tiles } = await tested(lab, world);

    expect(tiles).toContain('A cut link: failed, node1 was fenced');
    expect(tiles).toContain('A network split: failed, node1 was fenced');
    expect(board.tiles.filter(({ state }) => state === 'passed')).toEqual([]);
    expect(board.replay('back')).toBeDefined();
    expect(board.replay('race')?.moments.at(-1)?.machines.node1?.power).not.toBe('running');
    expect(result).toMatchObject({ passed: false, faults: [] });

    expect(await runExam(lab, world)).toEqual({ passed: false, faults: [] });
    expect((await tested(lab, world, false)).shown).toEqual([]);
  });

  test('without fencing gets no tick for a split brain that its trials don’t check for', PATIENT, async () => {
    const { tiles } = await tested(lab, start);

    expect(tiles).toEqual([
      'A cut link: unjudged, ran twice at once',
      'A pulled cable: unjudged, ran twice at once',
      'The link is repaired: unjudged, ran twice at once',
      'A network split: failed, ran twice at once',
      'Hidden risks: unjudged, can’t tell',
    ]);
  });

  test('fills a promise’s tile before its verdict, and ticks it only then', PATIENT, async () => {
    const { result, shown, tiles } = await tested(lab, await withDelayOn('node1'));
    const states = shown.map((each) => each.find(({ id }) => id === '#split')?.state);

    expect(result.passed).toBe(true);
    expect(shown[0]?.map(({ state }) => state)).toEqual(Array(5).fill('waiting'));
    expect([...new Set(states)]).toEqual(['waiting', 'running', 'passed']);
    expect(tiles).toContain('A cut link: passed, node2 was fenced');
  });
});

test('a pass says so if its run ends with the service down', PATIENT, async () => {
  const expected = [{ holds: 'true', text: 'E', within: 20 }];
  const exam = [
    { id: 'a', title: 'Fault', do: [{ powerOff: 'node1' }, { powerOff: 'node2' }], expect: expected },
    {
      id: 'b',
      title: 'Command',
      do: [{ run: { machine: 'node1', command: 'pcs cluster stop --all' } }],
      expect: expected,
    },
  ];
  const lab = tinyLab([{ checks: [condition(true)] }], { world: 'after-practice-pair', tolerated: 'all', exam });

  expect((await tested(lab, await startWorld('after-practice-pair', 1))).tiles.slice(0, 2)).toEqual([
    'Fault: passed, web stops, as allowed here',
    'Command: passed, web stops, as allowed here',
  ]);
});

test('a promise about what follows a fault is replayed until its goals are met again', PATIENT, async () => {
  const goal = { checks: [{ holds: 'machines.node1.running && machines.node2.running', otherwise: 'Off' }] };
  const promises = [{ id: 'back', keepsGoals: 'all', under: ['power-off'] }];
  const lab = tinyLab([goal], { world: 'after-practice-pair', tolerated: 'all', promises });
  const { board } = await tested(lab, await startWorld('after-practice-pair', 1));

  const powers = board
    .replay('#power-off')
    ?.moments.map(({ machines }) => [machines.node1?.power, machines.node2?.power]);
  expect(powers?.flat()).toContain('off');
  expect(powers?.at(-1)).toEqual(['running', 'running']);
});

test('a replay waits for a goal that returns after the cluster has', PATIENT, async () => {
  const world = await startWorld('after-practice-pair', 1);
  const goal = { checks: [{ holds: `double(now) >= ${(world.now / 1000 + 12).toFixed(1)}`, otherwise: 'Early' }] };
  const lab = tinyLab([goal], { promises: [{ id: 'back', keepsGoals: 'all', under: ['power-off'] }] });

  const moments = await untilGoalsReturn(lab.exam.find(({ id }) => id === 'back')!.promise!, [world]);
  expect(moments.at(-1)!.now - world.now).toBe(15_000);
});

test('a failed review says that it found a weakness, not how long its scenario was down', PATIENT, async () => {
  const lab = tinyLab([{ checks: [condition(true)] }], { world: 'after-practice-pair' });
  const pair = await startWorld('after-practice-pair', 1);
  const world = await after(pair, 'node2# echo Nonsense > /etc/httpd/conf.d/broken.conf');

  const { board, tiles } = await tested(lab, world);

  expect(tiles).toEqual(['Hidden risks: failed, a risk was found']);
  expect(downtimeIn(board.replay('weaknesses')!.moments)?.isDown).toBe(true);
});

describe('unfinished work', () => {
  const UNMET = [{ checks: [condition(false)] }];
  const labWith = (fields: object) => tinyLab(UNMET, { world: 'after-practice-pair', tolerated: 'all', ...fields });
  let pair: World;

  beforeAll(async () => {
    pair = await startWorld('after-practice-pair', 1);
  }, PATIENT.timeout);

  test('gets no cross for a trial that can’t be aimed', PATIENT, async () => {
    const expected = [{ holds: 'true', text: 'E', within: 1 }];
    const exam = [
      { id: 'a', title: 'No such service', do: [{ powerOff: 'runs(shop)' }], expect: expected },
      { id: 'b', title: 'No such cable', do: [{ unplug: 'node1 eth9' }], expect: expected },
    ];
    const promises = [
      { id: 'shop', served: 'shop', under: ['freeze'] },
      { id: 'web', served: 'web', under: ['storage-path', 'standby'] },
    ];

    expect((await tested(labWith({ exam, promises }), pair)).tiles.slice(0, 5)).toEqual([
      'No such service: unjudged, couldn’t be tried',
      'No such cable: unjudged, couldn’t be tried',
      'A frozen node: unjudged, couldn’t be tried',
      'A lost disk path: unjudged, couldn’t be tried',
      'Standby: unjudged, not tried',
    ]);
  });

  test('isn’t blamed for losing a goal that it never met', PATIENT, async () => {
    const promises = [{ id: 'boot', keepsGoals: 'all', under: ['restart'] }];
    const world = await typed(pair, 'pcs cluster enable --all');

    expect((await tested(labWith({ promises }), world)).tiles[0]).toMatch(/^A full restart: unjudged, back in \d+ s$/);
  });

  test('isn’t credited with the others’ recovery while a service runs nowhere', PATIENT, async () => {
    const promises = [{ id: 'boot', keepsGoals: 'all', under: ['restart'] }];
    const broken = 'pcs resource create db systemd:mysqld --force; crm_resource --wait';
    const world = await typed(pair, `pcs cluster enable --all; ${broken}`);

    expect((await tested(labWith({ promises }), world)).tiles[0]).toBe('A full restart: unjudged, can’t tell');
  });

  test('isn’t credited with the recovery of the services that its lab began with', PATIENT, async () => {
    const lab = labWith({ promises: [{ id: 'boot', keepsGoals: 'all', under: ['restart'] }] });
    const guard = { text: 'Earlier', guard: true, checks: [{ stillWorks: { except: [] } }] };
    const earlier = tinyLab([...UNMET, guard]).exam.filter(({ stillWorks }) => stillWorks);
    const world = await typed(pair, 'pcs cluster enable --all');

    const { tiles } = await tested({ ...lab, exam: [...lab.exam, ...earlier] }, world);
    expect(tiles[0]).toBe('A full restart: unjudged, can’t tell');
  });

  test('is told that its service stayed down, though the trial doesn’t check for that', PATIENT, async () => {
    const actions = [{ powerOff: 'node1' }, { powerOff: 'node2' }];
    const exam = [{ id: 'a', title: 'Lenient', do: actions, expect: [{ holds: 'true', text: 'E', within: 20 }] }];

    expect((await tested(labWith({ exam }), pair)).tiles[0]).toMatch(/: unjudged, not back in \d+ s$/);
  });

  test('isn’t credited with a recovery that came only after the trial’s own repair', PATIENT, async () => {
    const link = { kind: 'link', network: 'internal', from: 'runs(web)', to: 'host', cut: true };
    const actions = [{ fault: link }, { wait: 40 }, { fault: { kind: 'heal' } }, { wait: 10 }];
    const exam = [{ id: 'a', title: 'Healed', do: actions, expect: [{ holds: 'true', text: 'E', within: 20 }] }];

    expect((await tested(labWith({ exam }), pair)).tiles[0]).toMatch(/: unjudged, back after the repair$/);
  });

  test('isn’t credited with a recovery that came only once the trial had switched the node on', PATIENT, async () => {
    const actions = [{ powerOff: 'node1' }, { wait: 10 }, { powerOn: 'node1' }];
    const title = 'The only node that may serve loses power for ten seconds';
    const exam = [{ id: 'a', title, do: actions, expect: [{ holds: 'true', text: 'E', within: 120 }] }];
    const world = await typed(pair, 'pcs cluster enable --all; pcs resource ban web node2');

    expect((await tested(labWith({ exam }), world)).tiles[0]).toBe(
      'A brief power cut: unjudged, back after power returned',
    );
  });

  test('is told that writes hang, where its server still answers from the cache', PATIENT, async () => {
    const promises = [{ id: 'web', served: 'web', under: ['storage-path'], within: 40 }];
    const lab = labWith({ world: 'after-practice-san', promises });

    expect((await tested(lab, await startWorld('after-practice-san', 1))).tiles[0]).toBe(
      'A lost disk path: failed, writes hang or fail',
    );
  });

  test('has no tiles before there is a cluster', PATIENT, async () => {
    const promises = [{ id: 'web', served: 'web', under: ['power-off'] }];
    const { result, shown } = await tested(labWith({ promises }), await startWorld('ready', 1));

    expect([result.unscored, shown]).toEqual([undefined, []]);
  });
});
