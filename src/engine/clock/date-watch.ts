/** Smaller differences between the two clocks are drift. */
const TOLERANCE_MS = 5_000;
const HOUR_MS = 3_600_000;
const SITE_TIMEOUT_MS = 3_000;

/** Another computer's date, in ms since 1970, or NaN if it can't be had. */
export type ReferenceDate = () => Promise<number>;

/** The date of the web server that this worker came from. */
export async function siteDate(): Promise<number> {
  if (!globalThis.location?.protocol.startsWith('http')) return Number.NaN;

  return fetch(location.href, { method: 'HEAD', cache: 'no-store', signal: AbortSignal.timeout(SITE_TIMEOUT_MS) }).then(
    ({ headers }) => Date.parse(headers.get('date') ?? ''),
    () => Number.NaN,
  );
}

/** A clock that was set for the wrong time zone is off by whole hours. A sleep hardly ever lasts exactly so long. */
const isWholeHours = (ms: number) => Math.abs(ms - Math.round(ms / HOUR_MS) * HOUR_MS) < TOLERANCE_MS;

/**
 * Notices that the computer's date was set, by comparing it with the monotonic clock. That clock may stop during sleep, so a jump
 * forward counts as time that has passed unless something shows otherwise.
 */
export class DateWatch {
  readonly #onSet: (shift: number) => void;
  readonly #reference: ReferenceDate;
  #origin = Date.now() - performance.now();
  /** How far the date was ahead of the reference. */
  #lead: Promise<number>;
  #openJumps = 0;

  constructor(onSet: (shift: number) => void, reference: ReferenceDate) {
    this.#onSet = onSet;
    this.#reference = reference;
    this.#lead = this.#measureLead();
  }

  /** Returns false while a jump has yet to be explained. */
  check(): boolean {
    const origin = Date.now() - performance.now();
    const jump = Math.round(origin - this.#origin);
    this.#origin = origin;

    if (Math.abs(jump) >= TOLERANCE_MS) void this.#explain(jump);
    return this.#openJumps === 0;
  }

  async #explain(jump: number): Promise<void> {
    const before = this.#lead;
    this.#lead = this.#measureLead();
    if (jump < 0 || isWholeHours(jump)) return this.#onSet(jump);

    this.#openJumps++;
    const gained = (await this.#lead) - (await before);
    if (gained >= TOLERANCE_MS) this.#onSet(Math.min(gained, jump));
    this.#openJumps--;
  }

  async #measureLead(): Promise<number> {
    const reference = await this.#reference();
    return Date.now() - reference;
  }
}
