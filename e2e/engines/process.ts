import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from '@playwright/test';

/** A free port for a browser's remote control. */
export async function controlPort(): Promise<number> {
  const server = createServer();
  await once(server.listen(Number(process.env.DRIVER_PORT ?? 0), '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  await new Promise((resolve) => server.close(resolve));
  return port;
}

export const temporaryHome = (): Promise<string> => mkdtemp(join(tmpdir(), 'quorate-browser-'));

/** Windows has no process groups. */
function killTree(pid: number): void {
  if (process.platform === 'win32') spawnSync('taskkill', ['/pid', String(pid), '/t', '/f']);
  else process.kill(-pid);
}

/**
 * Starts a browser in a process group of its own and retries `connect` until it succeeds. `connect` receives the
 * function that ends the group and removes `home`.
 */
export async function launch<T>(
  [command, ...args]: readonly [string, ...string[]],
  home: string,
  connect: (stop: () => Promise<void>) => Promise<T>,
): Promise<T> {
  const child = spawn(command, args, { detached: true, stdio: 'ignore', env: { ...process.env, HOME: home } });
  const exited = once(child, 'exit');
  const stop = async () => {
    if (child.pid && child.exitCode === null) killTree(child.pid);
    await exited;
    await rm(home, { recursive: true, force: true, maxRetries: 10 });
  };
  try {
    let connection!: T;
    await expect(async () => {
      connection = await connect(stop);
    }).toPass({ timeout: 90_000, intervals: [250] });
    return connection;
  } catch (error) {
    await stop();
    throw error;
  }
}
