import { expect, test } from 'vitest';
import { atTerminal } from '../../text/editors/testing';
import { python3 } from './python3';

const open = () => atTerminal({ python3 }, { rows: 24 });

test('the prompt shows values, and asks for the rest of a block', async () => {
  const { type, screen } = await open();
  await type(
    'python3\r',
    'x = 6 * 7\r',
    'x\r',
    'for i in range(2):\r',
    '    print(i)\r',
    '\r',
    '1/0\r',
    'exit()\r',
    'echo $?\r',
  );
  expect(screen.lines.slice(screen.lines.indexOf('>>> x = 6 * 7')).slice(0, 16)).toEqual([
    '>>> x = 6 * 7',
    '>>> x',
    '42',
    '>>> for i in range(2):',
    '...     print(i)',
    '...',
    '0',
    '1',
    '>>> 1/0',
    'Traceback (most recent call last):',
    '  File "<stdin>", line 1, in <module>',
    'ZeroDivisionError: division by zero',
    '>>> exit()',
    '$ echo $?',
    '0',
    '$',
  ]);
});

test('^C ends a web server and closes its port', async () => {
  const { type, screen, machine } = await open();
  await type('python3 -m http.server\r');
  expect(machine().network.sockets.map(({ port }) => port)).toContain(8000);
  await type('\x03', 'echo $?\r');
  expect(screen.lines.join('\n')).toContain('Keyboard interrupt received, exiting.\n$ echo $?\n0');
  expect(machine().network.sockets.map(({ port }) => port)).not.toContain(8000);
});
