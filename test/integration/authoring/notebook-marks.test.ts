import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { wouldOnlyLook } from '../../../src/authoring/build/shown-looks';
import { readExplicit } from '../../../src/authoring/explicit/read';
import { Sandbox } from '../../../src/simulation/scripts/sandbox';
import { marksIn, opened } from './notebook';

const block = (...lines: string[]) => ['```sh oak', ...lines, '```'].join('\n');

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
