import { readFileSync } from 'node:fs';
import { beforeAll, expect, it } from 'vitest';
import { markVerified } from '../../../src/pacemaker/fencer/registry';
import { Fencers, levelsOf, listed, prepareFencers, type TestDevice } from '../../../src/pacemaker/fencer/testfencers';
import type { FencingAction } from '../../../src/world/fencing';

interface Observation {
  calls: string[];
  journal: string[];
}

/** See test/recordings/fencing/README.md. */
interface Case {
  name: string;
  devices: (TestDevice & { monitoredOn?: string })[];
  levels?: string[];
  target?: string;
  action?: FencingAction;
  timeout?: number;
  delay?: number;
  differs?: string;
  seen: Observation;
}

const cases: Case[] = JSON.parse(
  readFileSync(new URL('../../recordings/fencing/requests.json', import.meta.url), 'utf8'),
);

function play({ devices, levels = [], target = 'n9', action = 'reboot', timeout = 20, delay = 0 }: Case): Observation {
  const test = new Fencers({
    devices: devices.map(({ id, on, parameters, type }) =>
      listed(id, { pcmk_host_list: target, ...parameters }, { on, type }),
    ),
    levels: levelsOf(...levels).map((level) => ({ ...level, target })),
  });
  for (const { id, monitoredOn } of devices)
    if (monitoredOn) test.on(monitoredOn.replace('n', 'node'), (_world, machine) => markVerified(machine, id));

  test.request({ target, action, timeoutMs: 1000 * timeout, delayMs: 1000 * delay }).runUntil();
  const calls = test.calls.map((call) => call.replace('killed', action).split(' ').slice(1, 4).join(' '));
  return { calls, journal: test.journal() };
}

/** Lines about a local agent process, the client's connection and the membership are not the coordinator's. */
const UNRELATED = /\[\d+\]|st_notify_fence|state is now|membership cache/;

function comparable({ levels }: Case, { calls, journal }: Observation): Observation {
  return {
    // Without levels, the order of one node's devices varied between real runs.
    calls: levels ? calls : calls.map((call) => call.replace(/ \w+ /, ' ')),
    journal: journal.filter((line) => !UNRELATED.test(line)),
  };
}

beforeAll(prepareFencers);

it.each(cases.filter(({ differs }) => !differs))('as on the real cluster: $name', (each) => {
  expect(comparable(each, play(each))).toEqual(comparable(each, each.seen));
});

it.each(cases.filter(({ differs }) => differs))('known to differ from the real cluster: $name', (each) => {
  expect(comparable(each, play(each))).not.toEqual(comparable(each, each.seen));
});
