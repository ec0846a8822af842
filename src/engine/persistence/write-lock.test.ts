import { afterEach, describe, expect, test, vi } from 'vitest';
import { settled } from './teststore';
import { requestWriteLock } from './write-lock';

afterEach(() => {
  vi.unstubAllGlobals();
});

/** Requests the lock, and keeps what has become of the request. */
function openTab() {
  const tab: { wasFree?: boolean; holds: boolean } = { holds: false };
  const { wasFree, acquired } = requestWriteLock();
  void wasFree.then((free) => Object.assign(tab, { wasFree: free }));
  void acquired.then(() => Object.assign(tab, { holds: true }));
  return tab;
}

type Callback = (lock: object | null) => unknown;

/** Web Locks: a lock is held until its callback's promise settles, or its tab is closed. */
class Locks {
  readonly names = new Set<string>();
  readonly #queue: (() => void)[] = [];

  async request(name: string, ...rest: [Callback] | [LockOptions, Callback]): Promise<unknown> {
    const [options, callback] = rest.length === 1 ? [{}, rest[0]] : rest;
    this.names.add(name);
    if (this.#queue.length > 0 && options.ifAvailable) return callback(null);
    await new Promise<void>((grant) => this.#queue.push(grant) === 1 && grant());
    await callback({});
    return this.closeHolder();
  }

  closeHolder(): void {
    this.#queue.shift();
    this.#queue[0]?.();
  }
}

describe('with Web Locks', () => {
  test('one tab at a time holds the lock, until it closes', async () => {
    const locks = new Locks();
    vi.stubGlobal('navigator', { locks });
    const tabs = [openTab(), openTab(), openTab()];
    await settled();
    expect(tabs).toEqual([
      { wasFree: true, holds: true },
      { wasFree: false, holds: false },
      { wasFree: false, holds: false },
    ]);
    locks.closeHolder();
    await settled();
    expect(tabs.map(({ holds }) => holds)).toEqual([true, true, false]);
    // Tabs of earlier releases ask for this name.
    expect([...locks.names]).toEqual(['quorate.world']);
  });

  test('a tab whose site data is blocked needs none', async () => {
    vi.stubGlobal('navigator', { locks: { request: () => Promise.reject(new DOMException('denied')) } });
    const tab = openTab();
    await settled();
    expect(tab).toEqual({ wasFree: true, holds: true });
  });
});

describe('on plain HTTP', () => {
  interface Open {
    version: number;
    error?: { name: string };
    onsuccess?: () => void;
    onerror?: () => void;
  }

  function browser() {
    const [opens, timers]: [Open[], (() => void)[]] = [[], []];
    vi.stubGlobal('navigator', {});
    vi.stubGlobal('setTimeout', (action: () => void) => timers.push(action));
    vi.stubGlobal('indexedDB', { open: (_name: string, version: number) => opens[opens.push({ version }) - 1] });
    return { opens, timers, tab: openTab() };
  }

  test('the lock is a database, upgraded to the time in microseconds', async () => {
    const before = Date.now();
    const { opens, tab } = browser();
    expect(opens[0]?.version).toBeGreaterThanOrEqual(before * 1000);
    opens[0]?.onsuccess?.();
    await settled();
    expect(tab).toEqual({ wasFree: true, holds: true });
  });

  test('an upgrade that does not come through waits for another tab', async () => {
    const { opens, timers, tab } = browser();
    timers[0]?.();
    await settled();
    expect(tab).toEqual({ wasFree: false, holds: false });
    opens[0]?.onsuccess?.();
    await settled();
    expect(tab.holds).toBe(true);
  });

  test('a higher version is tried after a tab whose clock was ahead, and any other error needs no lock', async () => {
    const { opens, tab } = browser();
    Object.assign(opens[0]!, { error: { name: 'VersionError' } }).onerror?.();
    await settled();
    expect([tab.holds, opens[1]!.version > opens[0]!.version]).toEqual([false, true]);
    opens[1]?.onerror?.();
    await settled();
    expect(tab).toEqual({ wasFree: true, holds: true });
  });
});
