import { beforeAll, describe, expect, it } from 'vitest';
import { registerLevel, unregisterLevel } from './client';
import { onPeerResult } from './coordinator';
import { SUCCESS } from './outcome';
import { type Configuration, Fencers, levelsOf, listed, prepareFencers, type TestDevice } from './testfencers';
import { configuredLevelsFor, levelsFor } from './topology';

beforeAll(prepareFencers);

const failing = (id: string, action: string) => listed(id, { fails: action, [`pcmk_${action}_retries`]: '1' });
const cluster = (devices: TestDevice[], ...levels: string[]) => new Fencers({ devices, levels: levelsOf(...levels) });
/** The device and action of each agent call, as `DEVICE ACTION`. */
const steps = ({ calls }: Fencers) => calls.map((call) => call.split(' ').slice(2, 4).join(' '));

describe('levels', () => {
  it('end with the first one that succeeds, and use no other device', () => {
    const test = cluster([listed('a'), listed('b'), listed('c')], 'b', 'a')
      .request()
      .runUntil(211);
    expect([steps(test), test.results(), test.world.queue]).toEqual([['b reboot'], ['success at 208 by n2'], []]);
    expect(test.journal().slice(2, 4)).toEqual([
      "notice: Requesting that n2 perform 'reboot' action targeting n3 using b",
      "notice: Action 'reboot' targeting n3 using b on behalf of admin@n1: complete",
    ]);
  });

  it('go on to the next after a failure', () => {
    const test = cluster([failing('a', 'reboot'), failing('b', 'reboot'), listed('c')], 'a', 'b', 'c');
    test.request({ target: 'nobody', client: 'first' }).request().runUntil();
    expect([steps(test), test.results()[1]]).toEqual([['a reboot', 'b reboot', 'c reboot'], 'success at 616 by n2']);
    expect(test.journal()).toContain("notice: Action 'reboot' targeting n3 using c on behalf of admin@n1: complete");
    expect(test.journal().join()).not.toContain('Ignoring');
  });

  it('fail when the last one fails, although a device outside them would work', () => {
    const test = cluster([failing('a', 'reboot'), listed('spare')], 'a')
      .request()
      .runUntil();
    expect([steps(test), test.results()]).toEqual([['a reboot'], ['failed at 208 by n2']]);
  });

  it('pass over a device that nobody has', () => {
    const test = cluster([listed('a')], 'unknown', 'a')
      .request()
      .runUntil();
    expect([steps(test), test.results()]).toEqual([['a reboot'], ['success at 208 by n2']]);
    const none = cluster([failing('a', 'reboot')], 'a', 'unknown')
      .request()
      .runUntil();
    expect(none.results()).toEqual(['failed at 208 by nobody: No fence device']);
  });

  it('give each device its own time, and another node takes over from a silent one', () => {
    const test = cluster([listed('a'), listed('b')], 'a', 'b')
      .request()
      .runUntil(100)
      .hang('node2')
      .runUntil();
    expect(test.results()).toEqual(['success at 72208 by n1']);
  });

  it('fail when the time of all devices together is over', () => {
    const test = cluster([listed('a'), listed('spare')], 'a')
      .request()
      .runUntil(100)
      .hang('node2')
      .runUntil();
    expect(test.results()).toEqual(['failed at 72005 by n1: Timed Out']);
  });

  it("do not take a late result for the next device's", () => {
    const test = cluster([failing('a', 'reboot'), failing('b', 'reboot')], 'a', 'b')
      .request()
      .runUntil(300);
    const late = { request: test.history()[0]?.id ?? '', device: 'a', outcome: SUCCESS };
    test.on('node1', (world, machine) => onPeerResult(world, machine, 'node2', late));
    expect(test.runUntil().results()).toEqual(['failed at 412 by n2']);
  });
});

describe('a level with several devices', () => {
  it('turns all of them off before it turns any on', () => {
    const test = cluster([listed('a'), listed('b')], 'a,b')
      .request()
      .runUntil();
    expect([steps(test), test.results()]).toEqual([['a off', 'b off', 'a on', 'b on'], ['success at 820 by n2']]);
  });

  it('turns nothing on for an order to turn off', () => {
    expect(
      steps(
        cluster([listed('a'), listed('b')], 'a,b')
          .request({ action: 'off' })
          .runUntil(),
      ),
    ).toEqual(['a off', 'b off']);
  });

  it('fails if one of them stays on', () => {
    const test = cluster([listed('a'), failing('b', 'off')], 'a,b')
      .request()
      .runUntil();
    expect([steps(test), test.results()]).toEqual([['a off', 'b off'], ['failed at 412 by n2']]);
  });

  it('fails if nobody has one of them', () => {
    const test = cluster([listed('a')], 'a,unknown')
      .request()
      .runUntil();
    expect([steps(test), test.results()]).toEqual([['a off'], ['failed at 208 by nobody: No fence device']]);
  });

  it('is followed by a plain reboot on the next level', () => {
    const test = cluster([failing('a', 'off'), listed('b'), listed('c')], 'a,b', 'c')
      .request()
      .runUntil();
    expect(steps(test)).toEqual(['a off', 'c reboot']);
  });

  it('has succeeded once all are off, even if one cannot be turned on again', () => {
    const test = cluster([failing('x', 'reboot'), listed('a'), failing('b', 'on')], 'x', 'b,a')
      .request()
      .runUntil();
    expect([steps(test), test.results()]).toEqual([
      ['x reboot', 'b off', 'a off', 'b on', 'a on'],
      ['success at 1024 by n2'],
    ]);
    expect(test.journal()).toContain("warning: Ignoring b 'on' failure (complete) targeting n3 after successful 'off'");
  });

  it('does not ask the target to turn itself on', () => {
    const own = (id: string) => listed(id, {}, { on: ['n3'] });
    const test = cluster([own('a'), own('b')], 'a,b')
      .request()
      .runUntil();
    expect([test.calls, test.results()]).toEqual([
      ['206 node3 a off n3', '410 node3 b off n3'],
      ['success at 412 by n1'],
    ]);
    const mixed = cluster([own('a'), listed('b')], 'a,b')
      .request()
      .runUntil();
    expect(steps(mixed)).toEqual(['a off', 'b off', 'b on']);
  });
});

describe("a target's levels", () => {
  const levelsOfN3 = (...levels: NonNullable<Configuration['levels']>) =>
    levelsFor(new Fencers({ levels }).machine('node1'), 'n3');
  const named = (index: string, devices: string, target = 'n3') => ({ index, devices, target });
  const pattern = (text: string, devices: string) => ({ index: '1', devices, 'target-pattern': text });
  const attribute = (name: string, value: string, devices: string) => ({
    index: '1',
    devices,
    'target-attribute': name,
    'target-value': value,
  });

  it('are ordered by index, from 1 to 9, and those of one index are joined', () => {
    const levels = [
      named('9', 'z'),
      named('10', 'x'),
      named('1', 'a,,b'),
      named('0', 'x'),
      named('2', 'x', 'n2'),
      named('1', 'c'),
    ];
    expect(levelsOfN3(...levels, { target: 'n3', devices: 'x' }, { target: 'n3', index: '5' })).toEqual([
      ['a', 'b', 'c'],
      [],
      ['z'],
    ]);
  });

  it('are those with its name, even after a pattern that fits', () => {
    expect(levelsOfN3(pattern('n3', 'x'), named('1', 'x', 'n2'), named('2', 'a'))).toEqual([['a']]);
  });

  it('are otherwise those of the first pattern or attribute that fits', () => {
    expect(
      levelsOfN3(named('1', 'x', 'n'), pattern('(', 'x'), pattern('^3', 'x'), pattern('n.', 'a'), pattern('3', 'x')),
    ).toEqual([['a']]);
    const misfits = [
      attribute('rack', 'r1', 'x'),
      attribute('row', 'r3', 'x'),
      attribute('cores', '4', 'x'),
      { index: '1', devices: 'x', 'target-attribute': 'rack' },
    ];
    expect(levelsOfN3(...misfits, attribute('rack', 'r3', 'a'), pattern('n.', 'x'))).toEqual([['a']]);
    expect(levelsOfN3(...misfits)).toBeNull();
    expect(levelsFor(new Fencers({ levels: misfits }).machine('node1'), 'stranger')).toBeNull();
  });

  const byHand = (index: number, text = 'n3') => ({
    index,
    target: { kind: 'node', text } as const,
    devices: [`own${index}`],
  });

  it('include those that a client registered on this node, until it takes them away', () => {
    const test = new Fencers();
    test.on('node1', (_world, machine) => {
      for (const level of [byHand(1), byHand(2), byHand(1, 'n2')]) registerLevel(machine, level);
      unregisterLevel(machine, byHand(1));
    });
    const seen = [
      levelsFor(test.machine('node1'), 'n3'),
      levelsFor(test.machine('node1'), 'n2'),
      levelsFor(test.machine('node2'), 'n3'),
    ];
    expect(seen).toEqual([[['own2']], [['own1']], null]);
  });

  it("lose a client's additions together with the last configured level", () => {
    const test = new Fencers({ levels: levelsOf('a') });
    test.on('node1', (_world, machine) => registerLevel(machine, byHand(2)));
    expect(levelsFor(test.machine('node1'), 'n3')).toEqual([['a'], ['own2']]);
    expect(configuredLevelsFor(test.machine('node1').pacemaker.cib!, 'n3')).toEqual([['a']]);
    test.configure({});
    expect(levelsFor(test.machine('node1'), 'n3')).toBeNull();
  });
});
