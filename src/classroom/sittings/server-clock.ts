/** The class server's time, carried forward between its answers. The computer's date plays no part. */
export class ServerClock {
  #offset = -Infinity;

  constructor(readonly monotonic: () => number = () => performance.now()) {}

  get now(): number {
    return this.monotonic() + this.#offset;
  }

  /** Until the server answers. */
  assume(now: number): void {
    this.#offset = now - this.monotonic();
  }

  /**
   * The server read its clock at some point during the request. An estimate within that span stays, so that a slow answer
   * doesn't move the countdown. A new one errs on the late side, so that the last input is not late.
   */
  async setBy<Answer extends { readonly now: number }>(ask: () => Promise<Answer>): Promise<Answer> {
    const askedAt = this.monotonic();
    const answer = await ask();
    const least = answer.now - this.monotonic();
    const most = answer.now - askedAt;

    if (this.#offset < least || this.#offset > most) this.#offset = most;
    return answer;
  }
}
