// Tests votequorum in isolation by setting the membership directly. In quorum.test.ts, Totem determines the membership.
import { describe, expect, it } from 'vitest';
import type { World } from '../world/world';
import {
  deviceTimedOut,
  pollDevice,
  registerDevice,
  remainingDeviceWait,
  requestDevicePoll,
  startDeviceTimeout,
  unregisterDevice,
} from './device';
import type { CorosyncMachine } from './nodes';
import {
  acceptsExpectedVotes,
  cancelWaiting,
  highestExpected,
  lastManWindowOver,
  quorumInputsOf,
  reloadVotes,
  setExpected,
  setVotes,
  synchronizeVotes,
  updateTotalVotes,
} from './quorum';
import { clusterConf, clusterWorld, TestCluster } from './testcluster';

type Act<R> = (world: World, machine: CorosyncMachine) => R;
type Options = Readonly<Record<string, string>>;

/** Running corosync daemons that start without a common membership and exchange no messages. */
class Voters {
  readonly cluster: TestCluster;
  #rings = 0;

  constructor(count: number, quorum: Options = {}, { votes = {} as Options, device = {} as Options } = {}) {
    const votesOf = (node: number): [string, string][] => (votes[node] ? [['quorum_votes', votes[node]]] : []);
    const conf = clusterConf(count, Object.entries(quorum), [], votesOf, Object.entries(device));
    this.cluster = new TestCluster(
      clusterWorld(count, quorum.provider === 'none' ? conf.replace(/ *provider: .*\n/g, '') : conf),
    );
    this.cluster.start(...Object.keys(this.cluster.world.machines));
    this.cluster.kernel.transact((world) => {
      for (const { corosync } of Object.values(world.machines)) corosync!.phase = 'running';
    });
    this.forget();
  }

  on<R>(node: number, act: Act<R>): R {
    return this.cluster.kernel.transact((world) => act(world, world.machines[`node${node}`] as CorosyncMachine));
  }

  /** Puts the given nodes into a new ring, without synchronizing their services. */
  ring(...members: number[]): this {
    const ring = { representative: members[0]!, sequence: ++this.#rings };
    for (const node of members)
      this.on(
        node,
        ({ now }, { corosync }) =>
          void Object.assign(corosync.totem, { ring, members, formedAt: now, synchronizing: true }),
      );
    return this;
  }

  /** Puts the given nodes into a new ring and makes each of them count the votes. */
  meet(...members: number[]): this {
    this.ring(...members);
    for (const node of members)
      this.on(node, (world, machine) => {
        const { quorum, totem } = machine.corosync;
        const previous = [...quorum.members];
        Object.assign(quorum, { ring: { ...totem.ring }, members, previousMembers: previous });
        totem.synchronizing = false;
        synchronizeVotes(
          world,
          machine,
          previous.filter((each) => !members.includes(each)),
        );
      });
    return this;
  }

  /** Clears the pending events, the journals and the history. */
  forget(): this {
    this.cluster.kernel.transact((world) => {
      [world.queue, world.history] = [[], []];
      for (const machine of Object.values(world.machines)) machine.log = [];
    });
    return this;
  }

  quorum = (node = 1) => this.cluster.corosync(`node${node}`).quorum;
  journal = (node = 1) => this.cluster.machine(`node${node}`).log.map(({ message }) => message.trim());
  events = () => this.cluster.world.queue.map(({ time, type, machine }) => `${time} ${type} ${machine}`);

  /** Returns a node's `VOTES/NEEDED/EXPECTED`, followed by `quorate` or `waiting` where they apply. */
  state(node = 1): string {
    const { totalVotes, needed, expectedVotes, quorate, waiting } = this.quorum(node);
    return `${totalVotes}/${needed}/${expectedVotes}${quorate ? ' quorate' : ''}${waiting ? ' waiting' : ''}`;
  }
}

const WAIT = { wait_for_all: '1' };

describe('a daemon', () => {
  it('starts with its own votes, and without quorum', () => {
    const test = new Voters(3, {}, { votes: { 2: '4' } });
    expect([test.state(1), test.state(2)]).toEqual(['1/4/6', '4/4/6']);
    expect(test.quorum(2)).toMatchObject({
      members: [],
      ring: { representative: 2, sequence: 0 },
      expectedByNode: { 2: 6 },
      ends: null,
    });
  });

  it('without a quorum provider is always quorate', () => {
    const test = new Voters(3, { provider: 'none' }).meet(1, 2).ring(1, 2, 3);
    test.on(1, (_world, machine) => updateTotalVotes(machine));
    test.on(1, (world, machine) => setExpected(world, machine, 9));
    expect([test.state(), test.journal()]).toEqual(['1/2/9 quorate', []]);
  });

  it('logs and records that it gains and loses quorum, and nothing in between', () => {
    const test = new Voters(3).meet(1, 2).meet(1, 2, 3).meet(1);
    expect([test.state(1), test.state(2)]).toEqual(['1/2/3', '3/2/3 quorate']);
    expect(test.journal()).toEqual([
      '[QUORUM] This node is within the primary component and will provide service.',
      '[QUORUM] This node is within the non-primary component and will NOT provide any services.',
    ]);
    expect(test.cluster.world.history.filter(({ machine }) => machine === 'node1')).toMatchObject([
      { kind: 'quorum.gained', facts: { votes: 2, expected: 3, needed: 2, reason: 'majority' } },
      { kind: 'quorum.lost', facts: { votes: 1, reason: 'no-majority' } },
    ]);
  });

  it('shows the votes of a new ring before it decides, once it has been in one', () => {
    const test = new Voters(3).meet(2).ring(1, 2, 3);
    for (const node of [1, 2]) test.on(node, (_world, machine) => updateTotalVotes(machine));
    expect([test.state(1), test.state(2), test.quorum(2).ring]).toEqual([
      '1/2/3',
      '3/2/3',
      { representative: 1, sequence: 1 },
    ]);
  });

  it.each([
    [{ two_node: '1' }, '2Node Quorate WaitForAll'],
    [
      { last_man_standing: '1', auto_tie_breaker: '1', allow_downscale: '1' },
      'Quorate LastManStanding AutoTieBreaker AllowDownscale',
    ],
  ])('with %j has the flags %s', (options, flags) => {
    expect(new Voters(2, options).meet(1, 2).cluster.flags('node1')).toBe(flags);
    expect(new Voters(2).cluster.flags('node1')).toBe('');
  });
});

describe('nodes that meet', () => {
  const expecting = (test: Voters, node: number, votes: number) =>
    test.on(node, (world, machine) => setExpected(world, machine, votes));

  it('expect the highest number if none is quorate, and ask no outsider', () => {
    const test = new Voters(3).meet(1).meet(2).meet(3);
    expecting(test, 2, 7);
    expecting(test, 3, 9);
    expect([test.meet(1, 2).state(), test.quorum().expectedByNode]).toEqual(['2/4/7', { 1: 7, 2: 7 }]);
  });

  it('expect what the quorate ones expect', () => {
    const test = new Voters(4).meet(1).meet(2);
    expecting(test, 2, 1);
    expect([test.meet(1, 2).state(1), test.state(2)]).toEqual(['2/2/2 quorate', '2/2/2 quorate']);
    expect(highestExpected({ ...test.quorum(), expectedByNode: { 1: 2, 2: 5 } })).toBe(5);
  });

  it('learn the votes that the others have been given', () => {
    const test = new Voters(4).meet(2);
    test.on(2, (world, machine) => setVotes(world, machine, 2, 2));
    expect([test.state(2), test.meet(1, 2).state(1)]).toEqual(['2/3/4', '3/3/4 quorate']);
  });
});

describe('wait_for_all', () => {
  const waitingLines = (test: Voters, node: number) => test.journal(node).filter((line) => line.includes('Waiting'));

  it('holds until all have met, and again after quorum is lost', () => {
    const test = new Voters(3, WAIT);
    const states = [[1, 2], [1, 2, 3], [1, 2], [1], [1, 3]].map((members) => {
      if (members.join() === '1,3') test.meet(3);
      return test.meet(...members).state();
    });
    expect(states).toEqual(['2/2/3 waiting', '3/2/3 quorate', '2/2/3 quorate', '1/2/3 waiting', '2/2/3 waiting']);
  });

  it('ends for a node that joins those who have seen all', () => {
    const test = new Voters(4, WAIT).meet(1, 2, 3, 4).meet(1).meet(2, 3, 4);
    expect(test.meet(1, 2, 3).state()).toBe('3/3/4 quorate');
  });

  it('does not end by meeting a node that has no quorum itself', () => {
    const test = new Voters(3, WAIT);
    test.on(2, (_world, { corosync }) => {
      corosync.settings.quorum.waitForAll = false;
      corosync.quorum.waiting = false;
    });
    expect(test.meet(1, 2).state()).toBe('2/2/3 waiting');
  });

  it('is ended by an administrator, who cannot make a minority quorate', () => {
    const test = new Voters(3, WAIT).meet(1, 2).meet(3);
    for (const node of [1, 3]) test.on(node, cancelWaiting);
    expect([test.state(1), test.state(3)]).toEqual(['2/2/3 quorate', '1/2/3 waiting']);
  });

  it('is logged three times by a lonely node, once by others, and after a loss by the lowest only', () => {
    const test = new Voters(4, WAIT).meet(1).meet(2, 3);
    expect([waitingLines(test, 1).length, waitingLines(test, 3)]).toEqual([
      3,
      ['[VOTEQ ] Waiting for all cluster members. Current votes: 2 expected_votes: 4'],
    ]);
    test.forget().meet(1, 2, 3, 4).meet(2, 3);
    expect([1, 2, 3].map((node) => waitingLines(test, node).length)).toEqual([0, 1, 0]);
  });
});

describe('auto_tie_breaker', () => {
  it('goes by the last quorate membership', () => {
    const test = new Voters(4, { auto_tie_breaker: '1' }).meet(1, 2, 3, 4).meet(2, 3, 4).meet(4);
    expect([test.meet(3, 4).state(3), test.meet(2, 3).state(2)]).toEqual(['2/3/4', '2/3/4 quorate']);
    expect(test.quorum(4).ends).toEqual({ lowest: 2, highest: 4 });
  });

  it('knows who was a member', () => {
    const corosync = new Voters(4).meet(1, 2, 3).meet(1, 2).cluster.corosync('node1');
    expect(quorumInputsOf(corosync).previous).toEqual([1, 2, 3]);
  });
});

describe('last_man_standing', () => {
  const LAST_MAN = { last_man_standing: '1', last_man_standing_window: '700' };
  const windows = (test: Voters) => test.events().filter((event) => event.endsWith('last-man node1'));

  it('expects only the survivors when its window is over', () => {
    const test = new Voters(4, LAST_MAN).meet(1, 2, 3, 4).meet(1, 2, 3);
    expect([windows(test), test.state()]).toEqual([['700 corosync.last-man node1'], '3/3/4 quorate']);
    test.cluster.run(700);
    expect([test.state(), test.quorum().expectedByNode]).toEqual(['3/2/3 quorate', { 1: 3, 2: 3, 3: 3 }]);
  });

  it.each([
    ['is off', () => new Voters(4).meet(1, 2, 3)],
    ['is without quorum', () => new Voters(4, LAST_MAN).meet(1, 2, 3).meet(1, 2)],
    ['has all nodes again', () => new Voters(4, LAST_MAN).meet(1, 2, 3).meet(1, 2, 3, 4)],
    ['has a member with two votes', () => new Voters(4, LAST_MAN, { votes: { 2: '2' } }).meet(1, 2, 3)],
  ])('has no window if it %s', (_what, make) => {
    expect(windows(make())).toEqual([]);
  });

  it('never gives quorum back to a minority', () => {
    const test = new Voters(4, LAST_MAN).meet(1, 2);
    test.on(1, lastManWindowOver);
    expect(test.state()).toBe('2/3/4');
  });
});

describe('expected votes', () => {
  const DOWNSCALE = { allow_downscale: '1' };

  it.each([
    [DOWNSCALE, [1, 2, 3], '3/2/3 quorate'],
    [DOWNSCALE, [1], '1/2/2'],
    [{}, [1, 2, 3], '3/3/4 quorate'],
  ])('with %j follow the members %j, but not below what is configured', (options, members, state) => {
    const test = new Voters(4, options).meet(1, 2, 3, 4);
    test.on(1, (_world, { corosync }) => {
      corosync.quorum.expectedBarrier = 2;
    });
    expect(test.meet(...members).state()).toBe(state);
  });

  it('do not shrink unless somebody has left', () => {
    const test = new Voters(4, DOWNSCALE);
    test.on(1, (_world, { corosync }) => {
      corosync.quorum.expectedBarrier = 1;
    });
    expect(test.meet(1).state()).toBe('1/3/4');
  });

  it('may be set to what neither takes quorum away nor is below the present votes', () => {
    const allowed = (test: Voters) =>
      [0, 1, 2, 3, 4, 7, 8].filter((votes) => test.on(1, (_world, machine) => acceptsExpectedVotes(machine, votes)));
    expect([allowed(new Voters(4).meet(1, 2, 3, 4)), allowed(new Voters(4).meet(1))]).toEqual([[4, 7], [1]]);
  });

  it('tell the clients if they bring quorum, and only then', () => {
    const test = new Voters(4).meet(1, 2).forget();
    test.on(1, (world, machine) => setExpected(world, machine, 5));
    expect([test.journal(), test.events()]).toEqual([[], []]);
    test.on(1, (world, machine) => setExpected(world, machine, 3));
    expect([test.state(), test.journal().at(-1)]).toEqual(['2/2/3 quorate', '[QUORUM] Members[2]: 1 2']);
    expect(test.cluster.world.queue.map(({ payload }) => payload)).toEqual([
      { machine: 'node1', change: { kind: 'quorum', quorate: true } },
    ]);
  });

  it('follow a reloaded configuration, with its votes and two_node', () => {
    const test = new Voters(3).meet(1);
    test.on(1, (world, machine) => {
      const { settings } = machine.corosync;
      settings.nodes = settings.nodes.slice(0, 2).map((node) => ({ ...node, votes: 3 }));
      settings.quorum.twoNode = true;
      reloadVotes(world, machine);
    });
    expect(test.state()).toBe('3/1/6 quorate');
  });
});

describe("a quorum device's daemon", () => {
  const device = { model: 'net', timeout: '700', sync_timeout: '900' };
  const register = (test: Voters, node = 1, name = 'Qdevice') =>
    test.on(node, (world, machine) => registerDevice(world, machine, name));
  const poll = (test: Voters, castVote: boolean, { node = 1, name = 'Qdevice', ring = {} } = {}) =>
    test.on(node, (world, machine) =>
      pollDevice(world, machine, { name, castVote, ring: { ...machine.corosync.totem.ring, ...ring } }),
    );
  const unregister = (test: Voters, node = 1) =>
    test.on(node, (world, machine) => unregisterDevice(world, machine, 'Qdevice'));

  /** Returns a two-node cluster in which node1 is alone and has a registered quorum device. */
  function alone(): Voters {
    const test = new Voters(2, {}, { device }).meet(1);
    expect(register(test)).toBe('CS_OK');
    return test.forget();
  }

  it('is refused where none is configured, or another has registered', () => {
    const test = alone();
    expect([register(new Voters(2)), register(test, 1, 'other'), register(test)]).toEqual([
      'CS_ERR_INVALID_PARAM',
      'CS_ERR_EXIST',
      'CS_OK',
    ]);
    expect(register(new Voters(2, { provider: 'none' }, { device }))).toBe('CS_ERR_INVALID_PARAM');
    expect([poll(test, true, { node: 2 }), unregister(test, 2)]).toEqual(['CS_ERR_NOT_EXIST', 'CS_ERR_NOT_EXIST']);
  });

  it('has a vote only while it casts one', () => {
    const test = alone();
    expect([test.state(), test.cluster.flags('node1')]).toEqual(['1/2/3', 'Qdevice']);
    expect(test.quorum().device).toEqual({
      name: 'Qdevice',
      votes: 1,
      alive: false,
      votesCast: false,
      masterWins: false,
    });
    expect([poll(test, true), test.state(), poll(test, false), test.state()]).toEqual([
      'CS_OK',
      '2/2/3 quorate',
      'CS_OK',
      '1/2/3',
    ]);
    poll(test, true);
    expect([unregister(test), test.state()]).toEqual(['CS_OK', '1/2/3']);
    expect(test.events().filter((event) => event.includes('synchronized'))).toEqual([]);
  });

  it('cannot vote under another name, or for another ring', () => {
    const test = alone();
    const answers = [{ name: 'other' }, { ring: { sequence: 0 } }, { ring: { representative: 2 } }].map((wrong) =>
      poll(test, true, wrong),
    );
    expect([answers, test.state()]).toEqual([
      ['CS_ERR_INVALID_PARAM', 'CS_ERR_MESSAGE_ERROR', 'CS_ERR_MESSAGE_ERROR'],
      '1/2/3',
    ]);
  });

  it('loses its vote when it has been silent for its timeout', () => {
    const test = alone();
    for (const node of [1, 2]) test.on(node, startDeviceTimeout);
    test.on(2, deviceTimedOut);
    expect(test.events()).toEqual([]);
    poll(test, true);
    test.forget().on(1, startDeviceTimeout);
    expect(test.events()).toEqual(['700 corosync.device-silent node1']);
    test.cluster.run(700);
    expect([test.state(), test.quorum().device]).toMatchObject(['1/2/3', { alive: false, votesCast: false }]);
  });

  it.each([
    ['polls', (test: Voters) => poll(test, true)],
    ['unregisters', unregister],
  ])('is no longer silent when it %s', (_what, act) => {
    const test = alone();
    register(test, 2);
    for (const node of [1, 2]) {
      poll(test, true, { node });
      test.on(node, startDeviceTimeout);
    }
    act(test);
    expect(test.events().filter((event) => event.includes('silent'))).toEqual(['700 corosync.device-silent node2']);
  });

  it('is asked about each new ring', () => {
    const test = alone().ring(1, 2);
    for (const node of [1, 2]) test.on(node, requestDevicePoll);
    expect(test.journal()).toEqual(['[VOTEQ ] waiting for quorum device Qdevice poll (but maximum for 900 ms)']);
    expect(test.cluster.world.queue.map(({ payload }) => payload)).toEqual([
      { machine: 'node1', change: { kind: 'device-asked', ring: { representative: 1, sequence: 2 }, members: [1, 2] } },
    ]);
  });

  it.each([
    ['polled', (test: Voters) => poll(test, true, { node: 2 })],
    ['unregistered', (test: Voters) => unregister(test, 2)],
  ])("holds up a ring's services until every member's has %s", (_what, act) => {
    const test = alone();
    register(test, 2);
    poll(test.meet(2), false, { node: 2 });
    poll(test.ring(1, 2).forget(), true);
    expect([test.on(1, remainingDeviceWait), test.events(), test.state()]).toEqual([900, [], '1/2/3']);
    act(test);
    expect([test.on(1, remainingDeviceWait), test.events()]).toEqual([
      null,
      ['4 corosync.synchronized node1', '4 corosync.synchronized node2'],
    ]);
  });

  it('is waited for until sync_timeout, as is a member that has died', () => {
    const test = alone().ring(1, 2);
    poll(test, true);
    expect(test.on(1, remainingDeviceWait)).toBeNull();
    test.cluster.powerOff('node2');
    const leftAt = (time: number) => {
      test.forget().cluster.kernel.advance(time);
      return test.on(1, remainingDeviceWait);
    };
    expect([leftAt(100), leftAt(899), leftAt(900)]).toEqual([800, 1, null]);
    expect(new Voters(2).ring(1).on(1, remainingDeviceWait)).toBeNull();
  });

  it('does not wait for the devices of another partition', () => {
    const test = alone();
    register(test, 2);
    poll(test.ring(2).ring(1), true);
    expect(test.events()).toEqual(['4 corosync.synchronized node1']);
  });
});
