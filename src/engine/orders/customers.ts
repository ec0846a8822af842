/** The customers of a running simulation. Their code loads within a task's turn, so a replay can't tell how long that took. */
import type { Runtime } from '../../kernel/runtime';
import type { Translated } from '../../text/translated';
import type { InputLog } from '../replay/input-log';

type Customers = typeof import('../../analysis/orders/customers');

/** The start worlds themselves have no customers, because earlier links and the labs begin in them too. */
const WORLDS_WITH_CUSTOMERS = ['after-practice-san', 'after-practice-drbd', 'after-shop', 'after-shop-unfenced'];

const attached = new WeakSet<Runtime>();

function withCustomers(runtime: Runtime, use?: (customers: Customers) => void): void {
  runtime.spawn('customers', async () => {
    const customers = await import('../../analysis/orders/customers');
    use?.(customers);

    if (!attached.has(runtime)) customers.attachCustomers(runtime);
    attached.add(runtime);
  });
}

/** Starts the customers of a cluster that was just opened, as if the user had. */
export function startDefaultCustomers(runtime: Runtime, log: InputLog): void {
  const { lab, name } = runtime.world;
  if (lab || !('start' in log.branch.origin) || !WORLDS_WITH_CUSTOMERS.includes(name)) return;

  log.write({ kind: 'customers', running: true });
  void setCustomers(runtime, true);
}

/** Continues with the customers that a saved or earlier world had. A lab that was made from such a world has none. */
export function resumeCustomers(runtime: Runtime): void {
  if (runtime.world.orders && !runtime.world.lab) withCustomers(runtime);
}

/** Starts or stops the customers in the simulation's next turn. Resolves to null, or to why they can't start. */
export function setCustomers(runtime: Runtime, running: boolean): Promise<Translated | null> {
  return new Promise((resolve) =>
    withCustomers(runtime, ({ startCustomers, stopCustomers }) => {
      if (running) return resolve(startCustomers(runtime) ?? null);

      stopCustomers(runtime);
      resolve(null);
    }),
  );
}
