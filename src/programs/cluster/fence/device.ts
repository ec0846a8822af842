export type PowerState = 'on' | 'off';

/** An outlet, a domain, a blade … as a device lists it. `state` null: it doesn't say. */
export interface Outlet {
  readonly name: string;
  readonly alias: string;
  readonly state: PowerState | null;
}

/** What an agent has at the other end, once it has logged in. */
export interface Device {
  /** Null: it doesn't say, or there is no such plug. Absent: it can't tell. */
  readonly state?: (plug: string) => Promise<PowerState | null>;
  /** Switches. A device without `state` returns whether it did; the others are asked for their state afterwards. */
  readonly change?: (plug: string, to: PowerState) => Promise<unknown>;
  /** Off and on again in one go (`method=cycle`). */
  readonly cycle?: (plug: string) => Promise<boolean>;
  /** `on` is carried out even where the state says so already. */
  readonly repeatsOn?: boolean;
  readonly list?: () => Promise<readonly Outlet[]>;
}
