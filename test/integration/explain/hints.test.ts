import { expect, test, vi } from 'vitest';
import { causeOfResult } from '../../../src/engine/class/explain-result';
import { handIn } from '../../../src/engine/class/hand-in';
import { publicViewOf } from '../../../src/engine/feeds/public-view';
import { showHint } from '../../../src/engine/labs/attempt';
import { RELEASE_ONLY } from '../../../src/kernel/test-runs';
import { openSession } from './session';

const SETTING = `sed -i 's/^.*system_id_source = .*/system_id_source = "uname"/' /etc/lvm/lvm.conf\r`;

test(
  "a slip in an editor is named among retries, and the hint's command meets the goal",
  RELEASE_ONLY,
  async ({ onTestFinished }) => {
    const { engine, stage, type } = await openSession('lvm');
    onTestFinished(() => engine.close());
    await type('node1', SETTING, 'lvm systemid\r');
    await type('node3', SETTING.replace('/etc/lvm/', '/etc/'), SETTING);
    await type('node2', 'vi /etc/lvm/lvm.conf\r', '/system_id_source =\r', 'ccsystem_id_source = "unmae"\x1b', ':wq\r');

    expect((await showHint(engine, 'identity', 0))?.text.en).toContain('lvm systemid');
    const cause = await showHint(engine, 'identity', 1);
    expect(cause).toMatchObject({ type: null, machines: ['node2'], lines: [{ text: 'vi /etc/lvm/lvm.conf' }] });
    expect(cause?.cards).toMatchObject([
      { lines: [{ text: expect.stringContaining('unmae'), file: { path: '/etc/lvm/lvm.conf' } }] },
    ]);
    expect(JSON.stringify(publicViewOf(engine).lab?.hints)).not.toContain('sed -i');

    const { code: result } = await handIn(engine, stage, 'Student 1', false);
    expect((await causeOfResult(stage, (await stage.labs.files?.('lvm')) ?? {}, result))?.label.en).toBe(
      'a slip in /etc/lvm/lvm.conf',
    );

    const printed = await type('node1', 'lab hint\r');
    const repair = (await showHint(engine, 'identity', 2))?.type;
    expect(repair?.text).toContain('sed -i');
    expect(printed).toContain('node2# vi /etc/lvm/lvm.conf');
    expect(printed).toContain(`node2# ${repair?.text}`);
    await type('node2', `${repair?.text}\r`);
    await engine.labSession.grade(engine.world);
    expect(engine.labSession.view?.verdicts[0]).toMatchObject({ goal: 'identity', verdict: 'met' });
    expect(publicViewOf(engine).lab?.hints).toEqual([]);

    // The volume is just not begun, so nothing is blamed.
    const next = await showHint(engine, 'volume', 1);
    expect([next?.text.en, next?.lines]).toEqual(['There is no such volume group yet.', undefined]);
  },
);

test('a search can be cancelled, and asked for again', async ({ onTestFinished }) => {
  const { engine, type } = await openSession('acl');
  onTestFinished(() => engine.close());
  const shown = () => publicViewOf(engine).lab?.hints ?? [];
  await type('node4', 'adduser -G haclient cluster-monitr\r');

  // The search is too quick to be caught by polling, so it is cancelled where it pauses.
  const pause = vi.spyOn(engine.options.wallClock, 'yieldToEventLoop').mockImplementation(async () => {
    if (shown()[1]?.progress) engine.explainer?.cancel();
  });
  const cancelled = await showHint(engine, null, 1);
  pause.mockRestore();

  expect(cancelled?.step).toBe(0);
  expect(shown()).toHaveLength(1);
  expect((await showHint(engine, null, 1))?.lines).toMatchObject([{ word: 'cluster-monitr' }]);
});

test("a hint's command first leaves the shell that the student is in", RELEASE_ONLY, async ({ onTestFinished }) => {
  const { engine, type } = await openSession('iscsi');
  onTestFinished(() => engine.close());
  const create = (name: string, size: string) => `create ${name} /var/lib/iscsi_disks/${name}.img ${size}\r`;
  await type(
    'node4',
    'dnf -y install targetcli; mkdir -p /var/lib/iscsi_disks\r',
    'targetcli\r',
    'cd /backstores/fileio\r',
    create('nfs', '2M'),
    'delete nfs\r',
    ...['data', 'nfs', 'gfs2'].map((name) => create(name, '2G')),
  );

  await showHint(engine, 'luns', 2);
  const hint = publicViewOf(engine).lab?.hints.at(-1);
  expect([hint?.type, ...(hint?.thenType ?? [])].map((command) => command?.text)).toEqual([
    'exit',
    expect.stringMatching(/delete nfs\nrm -f \/var\/lib\/iscsi_disks\/nfs.img/),
  ]);
});
