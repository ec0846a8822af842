import { type IDBPDatabase, openDB } from 'idb';
import { create } from 'zustand';
import { fingerprint } from '../../../../engine/replay/fingerprint';
import { type Membership, serverFor } from './membership';

interface Unsent {
  readonly sender: string;
  readonly text: string;
  /** Absent if the student handed it in. */
  readonly rank?: number;
}

/** Results that the server has not confirmed. They outlast the tab, unless the browser refuses storage. */
export const useOutbox = create<{ unsent: readonly Unsent[] }>()(() => ({ unsent: [] }));

const STORE = 'results';

async function withDatabase<R>(access: (database: IDBPDatabase) => Promise<R>): Promise<R | undefined> {
  try {
    const database = await openDB('quorate-outbox', 1, { upgrade: (created) => void created.createObjectStore(STORE) });
    return await access(database).finally(() => database.close());
  } catch {
    // The status line already says that nothing can be saved.
    return undefined;
  }
}

const add = (more: readonly Unsent[]) => useOutbox.setState(({ unsent }) => ({ unsent: [...unsent, ...more] }));

export async function loadOutbox(): Promise<void> {
  add((await withDatabase((database) => database.getAll(STORE))) ?? []);
}

export async function enqueue(result: Unsent): Promise<void> {
  await withDatabase((database) => database.put(STORE, result, fingerprint(result.text)));
  add([result]);
}

/** During a pause, only what the student handed in is sent. Rejects with ClassError. */
export async function sendOutbox(member: Membership): Promise<void> {
  for (const result of useOutbox.getState().unsent) {
    const { sender, text, rank } = result;
    if (sender !== member.id || (member.isPaused && rank !== undefined)) continue;
    const others = () => useOutbox.getState().unsent.filter((each) => each !== result);
    // It goes to the end first, so that a result that is refused doesn't hold up the others.
    useOutbox.setState({ unsent: [...others(), result] });
    await serverFor(member).handIn(text, rank);
    useOutbox.setState({ unsent: others() });
    await withDatabase((database) => database.delete(STORE, fingerprint(text)));
  }
}
