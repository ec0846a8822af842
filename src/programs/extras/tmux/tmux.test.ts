import { expect, test } from 'vitest';
import { bash } from '../../../shell/bash/main';
import { atTerminal } from '../../text/editors/testing';
import { vi } from '../../text/editors/vi/vim';
import { tmux } from './tmux';

const PREFIX = '\x02';
const PLAIN = ["PS1='> '\r", '\x0c'];

async function attached() {
  const user = await atTerminal({ bash, tmux, vi }, { columns: 41, rows: 6 });
  await user.type('tmux new -s work\r', ...PLAIN);
  return user;
}

test('panes share the screen, and synchronized ones the keys', async () => {
  const { type, screen } = await attached();
  await type(`${PREFIX}%`, ...PLAIN, `${PREFIX}:setw synchronize-panes on\r`, 'echo $TMUX_PANE\r');
  expect(screen.lines.slice(0, 2)).toEqual(['> echo $TMUX_PANE   │> echo $TMUX_PANE', '%0                  │%1']);
  expect(await type(`${PREFIX}\x1b[D`, `${PREFIX}x`)).toBe('kill-pane 0? (y/n)');
  await type('y');
  expect(screen.lines[1]).toBe('%1');
});

test('a session outlives its terminal, and ends with its last shell', async () => {
  const { type, session, open, runtime } = await attached();
  await type('sleep 5; echo done\r');
  session.close();
  await runtime.run(runtime.world.now + 6_000);
  const other = open();
  await other.type('', 'tmux a\r');
  expect(other.screen.lines).toContain('done');
  await other.type(`${PREFIX}d`);
  expect(other.screen.lines).toContain('[detached (from session work)]');
  await other.type('tmux a -t work\r', 'exit\r', 'tmux a\r');
  expect(other.screen.lines).toEqual(expect.arrayContaining(['[exited]', 'no sessions']));
});

test('windows are called after what runs in them, an editor too', async () => {
  const { type, file } = await attached();
  expect(await type(`${PREFIX}c`, 'vi /root/note\r')).toContain('[work] 0:bash- 1:vi*');
  await type('i한글', '\x1b', `${PREFIX}0`, `${PREFIX}l`, ':wq\r');
  expect(file('/root/note')).toBe('한글\n');
});

test('what never stops can be interrupted and scrolled back', async () => {
  const { type, screen } = await attached();
  await type('yes\r', '\x03', 'seq 20\r', `${PREFIX}[`, '\x1b[5~');
  expect(screen.lines[0]).toMatch(/^12 +\[5\/2000\]$/);
});
