import { expect, test } from 'vitest';
import { marksIn } from './notebook';

test('a service that is stopped is marked at the end, but not on the way', async () => {
  const commands = ['dnf -y install httpd', 'systemctl start httpd', 'systemctl stop httpd'];
  const transcript = (lines: string[]) => lines.map((line) => `    [root@oak ~]# ${line}\n`).join('');

  expect(await marksIn(transcript(commands))).toEqual(['undoes: systemctl stop httpd']);
  expect(await marksIn(transcript([...commands, 'useradd kim']))).toEqual([]);
});
