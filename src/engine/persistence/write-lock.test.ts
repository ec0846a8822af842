import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { settled } from './teststore';
import { requestWriteLock } from './write-lock';

beforeEach(() => {
  const channels = new Set<Channel>();
  class Channel {
    onmessage: ((event: { data: string }) => void) | null = null;

    constructor(readonly name: string) {
      channels.add(this);
    }

    postMessage(data: string): void {
      for (const channel of channels) if (channel !== this && channel.name === this.name) channel.onmessage?.({ data });
    }

    close(): void {
      channels.delete(this);
    }
  }
  vi.stubGlobal('BroadcastChannel', Channel);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
});

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

/** Requests the lock, and keeps what has become of the request. */
function openTab() {
  const lock = requestWriteLock();
  const tab = { state: 'starting', canSave: true, takeOver: lock.takeOver };

  void lock
    .acquire(() => Object.assign(tab, { state: 'waiting' }))
    .then(() => {
      tab.state = 'active';
      lock.serve(async () => {
        if (tab.canSave) tab.state = 'handed-over';
        return tab.canSave;
      });
    });
  return tab;
}

type Callback = (lock: object | null) => unknown;

/** Web Locks: a lock is held until its callback's promise settles, or its tab is closed. */
class Locks {
  readonly names = new Set<string>();
  readonly #queue: (() => void)[] = [];

  async request(name: string, callback: Callback): Promise<unknown> {
    this.names.add(name);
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
  async function openTabs() {
    const locks = new Locks();
    vi.stubGlobal('navigator', { locks });
    const tabs = [openTab(), openTab(), openTab()] as const;
    const statesAfter = async (ms: number) => {
      await vi.advanceTimersByTimeAsync(ms);
      return tabs.map(({ state }) => state);
    };

    expect(await statesAfter(1000)).toEqual(['active', 'waiting', 'waiting']);
    return { locks, tabs, statesAfter };
  }

  test('the lock goes to the tab that asks, once its holder has saved', async () => {
    const { locks, tabs, statesAfter } = await openTabs();
    tabs[0].canSave = false;
    tabs[2].takeOver();
    expect(await statesAfter(5000)).toEqual(['active', 'waiting', 'waiting']);

    tabs[0].canSave = true;
    expect(await statesAfter(5000)).toEqual(['handed-over', 'waiting', 'active']);
    // Tabs of earlier releases ask for this name.
    expect([...locks.names]).toEqual(['quorate.world']);
  });

  test('a page goes on unasked if the one before its reload was only slow to end', async () => {
    const { locks, statesAfter } = await openTabs();
    locks.closeHolder();
    expect((await statesAfter(1))[1]).toBe('active');
  });

  test('a tab that has been waiting takes a free lock only when asked to', async () => {
    const { locks, tabs, statesAfter } = await openTabs();
    await statesAfter(5000);
    locks.closeHolder();
    expect((await statesAfter(1)).slice(1)).toEqual(['waiting', 'waiting']);

    tabs[1].takeOver();
    expect((await statesAfter(1)).slice(1)).toEqual(['active', 'waiting']);
  });

  test('so does one that was opened after the holder had started', async () => {
    const locks = new Locks();
    vi.stubGlobal('navigator', { locks });
    openTab();
    await settled();

    const later = openTab();
    await vi.advanceTimersByTimeAsync(5000);
    locks.closeHolder();
    await settled();
    expect(later.state).toBe('waiting');
  });

  test('a tab whose site data is blocked needs none', async () => {
    vi.stubGlobal('navigator', { locks: { request: () => Promise.reject(new DOMException('denied')) } });
    const tab = openTab();
    await settled();
    expect(tab.state).toBe('active');
  });
});

describe('on plain HTTP', () => {
  interface Open {
    result: { close: () => void };
    onupgradeneeded?: () => void;
    onsuccess?: () => void;
    onerror?: () => void;
  }

  function browser() {
    const opens: Open[] = [];
    const deleteDatabase = vi.fn(() => ({}));
    const open = () => opens[opens.push({ result: { close: vi.fn() } }) - 1];

    vi.stubGlobal('navigator', {});
    vi.stubGlobal('indexedDB', { deleteDatabase, open });
    return { opens, deleteDatabase, tab: openTab() };
  }

  test('a tab waits until it has deleted the database and created it again', async () => {
    const { opens, deleteDatabase, tab } = browser();
    await vi.advanceTimersByTimeAsync(600);
    expect(deleteDatabase).toHaveBeenCalledWith('quorate.world');
    expect(tab.state).toBe('waiting');

    opens[0]?.onupgradeneeded?.();
    opens[0]?.onsuccess?.();
    await settled();
    expect(tab.state).toBe('active');
  });

  test('the only tab goes on unasked, however long a slow disk takes', async () => {
    const { opens, tab } = browser();
    await vi.advanceTimersByTimeAsync(20_000);

    opens[0]?.onupgradeneeded?.();
    opens[0]?.onsuccess?.();
    await settled();
    expect(tab.state).toBe('active');
  });

  test('a tab queues again if another has created it first', async () => {
    const { opens, deleteDatabase, tab } = browser();
    opens[0]?.onsuccess?.();
    await settled();

    expect(tab.state).toBe('starting');
    expect(opens[0]?.result.close).toHaveBeenCalled();
    expect(deleteDatabase).toHaveBeenCalledTimes(2);
  });

  test('a tab whose site data is blocked needs no lock', async () => {
    const { opens, tab } = browser();
    opens[0]?.onerror?.();
    await settled();
    expect(tab.state).toBe('active');
  });
});
