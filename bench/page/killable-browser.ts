import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { chromium, expect, type Page } from '@playwright/test';
import { marionette } from '../../e2e/engines/firefox';
import { controlPort } from '../../e2e/engines/process';
import { findChromium, findFirefox, findHeadlessShell } from '../../tools/browsers.mjs';

/** A browser whose profile outlasts it. */
export interface KillableBrowser {
  openTab(url: string): Promise<void>;
  closeTab(): Promise<void>;
  /** Runs a self-contained function in the tab. */
  evaluate<Argument, Result>(script: (argument: Argument) => Promise<Result>, argument: Argument): Promise<Result>;
  /** Ends all of its processes with SIGKILL. */
  kill(): Promise<void>;
}

/** Repeats an attempt until it succeeds, as is needed while a browser starts or a page loads. */
export async function retried<Result>(attempt: () => Promise<Result>): Promise<Result> {
  let result!: Result;
  await expect(async () => {
    result = await attempt();
  }).toPass({ timeout: 120_000, intervals: [100] });
  return result;
}

/** Returns the function that kills the program. */
function start(program: string | undefined, args: string[], home: string): () => Promise<void> {
  if (!program) throw new Error('the browser is not installed');

  const child = spawn(program, args, { detached: true, stdio: 'ignore', env: { ...process.env, HOME: home } });
  const killGroup = () => child.pid && process.kill(-child.pid, 'SIGKILL');
  process.once('exit', killGroup);

  return async () => {
    process.off('exit', killGroup);
    killGroup();
    await once(child, 'exit');
  };
}

export async function startChromium(profile: string): Promise<KillableBrowser> {
  const port = await controlPort();
  const flags = ['--headless', '--no-sandbox', '--disable-background-networking', '--disable-component-update'];
  const settings = ['--window-size=1366,768', `--user-data-dir=${profile}`, `--remote-debugging-port=${port}`];
  const kill = start(findHeadlessShell() ?? findChromium(), [...flags, ...settings, 'about:blank'], profile);

  const [context] = (await retried(() => chromium.connectOverCDP(`http://127.0.0.1:${port}`))).contexts();
  if (!context) throw new Error('Chromium has not opened its profile');
  let page: Page;

  return {
    async openTab(url) {
      page = await context.newPage();
      await page.goto(url);
    },
    closeTab: () => page.close(),
    evaluate: (script, argument) => page.evaluate(`(${script})(${JSON.stringify(argument)})`),
    kill,
  };
}

export async function startFirefox(profile: string): Promise<KillableBrowser> {
  const port = await controlPort();
  // Firefox would otherwise restore the killed tab, or offer its safe mode.
  const preferences = {
    'marionette.port': port,
    'browser.sessionstore.resume_from_crash': false,
    'toolkit.startup.max_resumed_crashes': -1,
  };
  const lines = Object.entries(preferences).map(([name, value]) => `user_pref("${name}", ${value});\n`);
  writeFileSync(join(profile, 'user.js'), lines.join(''));
  const kill = start(findFirefox(), ['--headless', '--marionette', '--no-remote', '--profile', profile], profile);

  const send = await retried(async () => {
    const socket = connect(port, '127.0.0.1');
    await once(socket, 'data');
    // A kill resets the connection.
    return marionette(socket.on('error', () => {}));
  });
  await send('NewSession', {});
  const firstTab = await send('GetWindowHandle', {});

  return {
    async openTab(url) {
      await send('SwitchToWindow', { handle: firstTab });
      const { handle } = (await send('NewWindow', { type: 'tab' })) as { handle: string };
      await send('SwitchToWindow', { handle });
      await send('Navigate', { url });
    },
    closeTab: async () => void (await send('CloseWindow', {})),
    evaluate: (script, argument) =>
      send('ExecuteScript', { script: `return (${script})(arguments[0])`, args: [argument] }) as ReturnType<
        typeof script
      >,
    kill,
  };
}
