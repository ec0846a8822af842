import { expect, test } from 'vitest';
import { DAY_YAML } from './day';
import { open } from './student';

const SHOWN_AND_REMOVED = `goals:
        - {id: shown, level: extended, latched: true, text: Shown, succeeds: 'node1# test -f /root/notes/demo'}
        - {id: removed, text: Removed, succeeds: 'node1# test ! -e /root/notes'}`;

test('slides blame no command for undoing the goal that asks to remove their work', async () => {
  const page = await open(undefined, { 'day/lab.yaml': DAY_YAML.replace(/goals: .*folder.*/, SHOWN_AND_REMOVED) });
  const standing = () => {
    const { verdicts = [], ticks } = page.engine.labSession.view ?? {};
    return { met: verdicts.flatMap(({ goal, verdict }) => (verdict === 'met' ? goal : [])), ticks };
  };
  const reaches = (expected: ReturnType<typeof standing>) =>
    expect.poll(standing, { timeout: 30_000 }).toEqual(expected);

  await reaches({ met: ['removed'], ticks: [{ goal: 'removed', kind: 'early' }] });
  await page.type(0, 'mkdir notes');
  await reaches({ met: [], ticks: [] });

  await page.type(0, 'touch notes/demo');
  await reaches({ met: ['shown'], ticks: [] });
  await page.type(0, 'rm -rf notes');
  await reaches({ met: ['shown', 'removed'], ticks: [] });
});
