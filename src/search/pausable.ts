/** A busy thread hears neither messages nor signals. So long work stops now and then, and goes on only when asked to. */
export class Pausable<Answer, Reply> {
  #resume: (reply?: Reply) => void;
  #caller?: { resolve(answer: Answer): void; reject(error: unknown): void };

  constructor(work: (pause: (interim: Answer) => Promise<Reply | undefined>) => Promise<Answer>) {
    const pause = (interim: Answer) =>
      new Promise<Reply | undefined>((resume) => {
        this.#resume = resume;
        this.#caller?.resolve(interim);
      });
    this.#resume = () =>
      work(pause).then(
        (answer) => this.#caller?.resolve(answer),
        (error) => this.#caller?.reject(error),
      );
  }

  /** Works until the next pause, or to the end. */
  next(reply?: Reply): Promise<Answer> {
    return new Promise((resolve, reject) => {
      this.#caller = { resolve, reject };
      this.#resume(reply);
    });
  }
}
