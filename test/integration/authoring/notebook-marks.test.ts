import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { LINES_MAX } from '../../../src/authoring/build/line-marks';
import { wouldOnlyLook } from '../../../src/authoring/build/shown-looks';
import { readExplicit } from '../../../src/authoring/explicit/read';
import { type Fields, fieldsOf, yamlText } from '../../../src/authoring/lab-yaml';
import { memoize } from '../../../src/kernel/memoize';
import { Sandbox } from '../../../src/simulation/scripts/sandbox';
import { markedLines, marksIn, opened } from './notebook';

const block = (...lines: string[]) => ['```sh oak', ...lines, '```'].join('\n');
const writing = (path: string, lines: readonly string[]) => [`cat > ${path} <<EOF`, ...lines, 'EOF'];
const goal = (id: string, command: string) => ({ id, text: id, succeeds: `oak# ${command}` });

const built = memoize(async (text: string) => {
  const notebook = await opened(text);
  const lab = await notebook.importer.build();
  expect(lab.problems).toEqual([]);
  return { notebook, lab };
});

/** `fields` take the place of the proposed ones. */
async function marksWith(text: string, fields: Fields): Promise<string[]> {
  const { notebook, lab } = await built(text);
  const source = yamlText({ ...fieldsOf(lab.files['lab.yaml']), ...fields });

  return markedLines(notebook, { ...lab, files: { ...lab.files, 'lab.yaml': source, 'en.md': '-' } });
}

describe('the lines of a file', () => {
  const unit = [
    '[Service]',
    'User=kim',
    'Nice=5',
    'ExecStart=/usr/bin/sleep infinity',
    '[Install]',
    'WantedBy=multi-user.target',
  ];
  const job = block(
    'useradd kim',
    ...writing('/etc/systemd/system/job.service', unit),
    'systemctl enable job',
    'systemctl start job',
  );
  const runs = goal('runs', 'systemctl is-active job');
  const needless = ['unchecked: User=kim', 'unchecked: Nice=5'];
  const install = 'unchecked: WantedBy=multi-user.target';

  test('are marked if no proposed goal needs them', async () => {
    const { notebook, lab } = await built(job);

    expect(await markedLines(notebook, lab)).toEqual(['unchecked: Nice=5']);
  });

  test('are checked if only a promise needs them', async () => {
    const promises = [{ id: 'restart', keepsGoals: 'all', under: ['restart'] }];

    expect(await marksWith(job, { goals: [runs], promises })).toEqual(needless);
    expect(await marksWith(job, { goals: [runs] })).toEqual([...needless, install]);
  });

  test('are not checked by a goal that the solution misses too', async () => {
    expect(await marksWith(job, { goals: [goal('missed', 'id lee'), runs] })).toEqual([...needless, install]);
  });

  test('are not played again after a goal is reworded or removed', async () => {
    await marksWith(job, { goals: [runs, goal('account', 'grep User=kim /etc/systemd/system/job.service')] });
    const step = vi.spyOn(Sandbox.prototype, 'step');
    onTestFinished(() => step.mockRestore());

    const account = { ...goal('account', 'grep User=kim /etc/systemd/system/job.service'), text: 'It runs as kim.' };
    expect(await marksWith(job, { goals: [runs, account] })).toEqual(['unchecked: Nice=5', install]);
    expect(step).not.toHaveBeenCalled();
    expect(await marksWith(job, { goals: [runs] })).toEqual([...needless, install]);
  });

  test('are tried only where they differ from the file, and against its old line', async () => {
    const text = block(
      "printf 'colour red\\nport 80\\nsize 1\\n' > /etc/job.conf",
      ...writing('/etc/job.conf', ['colour red', 'name kim', 'owner lee', 'port 8080', 'size 1']),
    );
    const goals = [goal('name', 'grep name /etc/job.conf'), goal('port', 'grep port /etc/job.conf')];

    expect(await marksWith(text, { goals })).toEqual(['unchecked: owner lee', 'unchecked: port 8080']);
  });

  test('are marked as untried beyond the limit, and a short file has its turn first', async () => {
    const lines = Array.from({ length: LINES_MAX + 1 }, (_, at) => `item ${at}`);
    const text = block(...writing('/etc/long.conf', lines), ...writing('/etc/short.conf', ['a 1']));
    const goals = [goal('long', `test $(wc -l < /etc/long.conf) = ${lines.length}`)];

    expect(await marksWith(text, { goals })).toEqual([
      ...lines.slice(-2).map((line) => `untried: ${line}`),
      'unchecked: a 1',
    ]);
  });
});

test('a service that is stopped is marked at the end, but not on the way', async () => {
  const commands = ['dnf -y install httpd', 'systemctl start httpd', 'systemctl stop httpd'];
  const transcript = (lines: string[]) => lines.map((line) => `    [root@oak ~]# ${line}\n`).join('');

  expect(await marksIn(transcript(commands))).toEqual(['undoes: systemctl stop httpd']);
  expect(await marksIn(transcript([...commands, 'useradd kim']))).toEqual([]);
});

describe('a shown command', () => {
  const shown = (command: string) => `\`\`\`sh oak show ask=run\n${command}\n\`\`\``;

  test.each([
    ['hostname', true],
    ['tail -f /var/log/messages', true],
    ['while true; do hostname; sleep 1; done', true],
    ['while true; do echo x >> f; done', false],
    ['while true; do echo x | tee -a f; sleep 1; done', false],
    ['until false; do :; done', false],
    ['sleep 500; hostname', false],
  ])('%s only looks: %s', async (command, onlyLooks) => {
    const { importer } = await opened(block('useradd kim'));
    const { steps } = readExplicit(`---\nquorate:\n  version: 1\n---\n${shown(command)}`);
    const answers = steps.map((step) => wouldOnlyLook(step, importer.worldBefore(0)));

    expect(await Promise.all(answers)).toEqual([onlyLooks]);
  });

  test('is not tried once a correction has arrived', async () => {
    const { importer, markdown } = await opened('    [root@oak ~]# useradd kim\n');
    const text = [markdown, shown('hostname'), shown('uptime')].join('\n\n');
    const command = vi.spyOn(Sandbox.prototype, 'command');
    onTestFinished(() => command.mockRestore());

    const playing = new AbortController();
    const typed = () => command.mock.calls.map(([, line]) => line);
    const pause = async () => {
      if (typed().includes('hostname')) playing.abort(new Error('corrected'));
    };

    await expect(importer.play({ file: 'a.md', text }, { signal: playing.signal, pause })).rejects.toThrow('corrected');
    expect(typed()).not.toContain('uptime');
  });
});
